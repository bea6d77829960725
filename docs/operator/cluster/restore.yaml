# Restores a backup of the cluster in kubernetes.yaml into an empty database. Set the image, and follow ../backup.md.
apiVersion: v1
kind: Pod
metadata:
  name: posthouse-restore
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
  initContainers:
    - &restore
      name: restore
      image: posthouse-relay:0.4.0-dev
      args: [backup, restore, /backups/BACKUP, --replace]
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
        - { name: backups, mountPath: /backups }
  containers:
    - <<: *restore
      name: migrate
      args: [migrate, --to=postgres]
  volumes:
    - name: configuration
      projected:
        defaultMode: 0440
        sources:
          - configMap: { name: posthouse-relay }
          - secret: { name: posthouse-relay }
          - secret: { name: posthouse-tls }
    - name: data
      persistentVolumeClaim:
        claimName: data-posthouse-relay-0
    - name: backups
      persistentVolumeClaim:
        claimName: posthouse-backups
