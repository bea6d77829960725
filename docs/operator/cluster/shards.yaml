# Splits the store of the cluster in kubernetes.yaml into shards, or changes their number. All nodes must be stopped.
# Set the image and the number of shards, and follow "Shards" in ../cluster.md.
apiVersion: batch/v1
kind: Job
metadata:
  name: posthouse-shards
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: shards
          image: posthouse-relay:0.4.0-dev
          args: [migrate, --shards=3]
          env:
            - { name: POSTHOUSE_CONFIG, value: /etc/posthouse/relay.toml }
            - { name: POSTHOUSE_CLUSTER_ANNOUNCE, value: "unused:6483" } # not a node, but [cluster] requires a value
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: configuration, mountPath: /etc/posthouse, readOnly: true }
            - { name: data, mountPath: /var/lib/posthouse }
      volumes:
        - name: configuration
          projected:
            defaultMode: 0440
            sources:
              - configMap: { name: posthouse-relay }
              - secret: { name: posthouse-relay }
              - secret: { name: posthouse-tls }
        # The command works on temporary copies of the whole store.
        - name: data
          emptyDir: {}
