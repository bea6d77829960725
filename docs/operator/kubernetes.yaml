# A single relay in Kubernetes. Set your domain and the image, and then run: kubectl apply --filename kubernetes.yaml
# Run operator commands like this: kubectl exec deployment/posthouse-relay -- posthouse-relay invite --link

# The configuration is stored in a Secret, because it may contain tokens.
apiVersion: v1
kind: Secret
metadata:
  name: posthouse-relay
stringData:
  relay.toml: |
    domain = "a.example"
    data = "/var/lib/posthouse/data"
    registration = "invite"
    public_url = "https://a.example"

    [http]
    listen = "[::]:8443"
    trusted_proxies = []

    [acme]
    authority = "letsencrypt"               # setting this accepts the authority's terms of service

    [peers]
    listen = "[::]:6481"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: posthouse-relay
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 40Gi
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: posthouse-backups
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 60Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: posthouse-relay
spec:
  # Only one relay can use a data folder, so the old pod must stop before the new pod starts.
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: posthouse-relay
  template:
    metadata:
      labels:
        app: posthouse-relay
        mounts: posthouse-backups
      annotations:
        kubectl.kubernetes.io/default-container: relay
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        # Without this, Kubernetes would make all files group-readable at every start, and the relay would reject its key file.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: relay
          image: posthouse-relay:0.4.0-dev
          env:
            - name: POSTHOUSE_CONFIG
              value: /etc/posthouse/relay.toml
          ports:
            - name: clients
              containerPort: 8443
            - name: peers-tcp
              containerPort: 6481
            - name: peers-udp
              containerPort: 6481
              protocol: UDP
            - name: calls-tcp
              containerPort: 3478
            - name: calls-udp
              containerPort: 3478
              protocol: UDP
          startupProbe:
            httpGet:
              scheme: HTTPS
              port: clients
              path: /healthz
            failureThreshold: 60
          livenessProbe:
            httpGet:
              scheme: HTTPS
              port: clients
              path: /healthz
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              scheme: HTTPS
              port: clients
              path: /readyz
            timeoutSeconds: 5
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: configuration
              mountPath: /etc/posthouse
              readOnly: true
            - name: data
              mountPath: /var/lib/posthouse
        # backup.md explains how to copy a backup out and how to restore it.
        - name: backups
          image: posthouse-relay:0.4.0-dev
          args: [backup, daily, /backups, --keep=7]
          env:
            - { name: POSTHOUSE_CONFIG, value: /etc/posthouse/relay.toml }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: configuration, mountPath: /etc/posthouse, readOnly: true }
            - { name: data, mountPath: /var/lib/posthouse }
            - { name: backups, mountPath: /backups }
      volumes:
        - name: configuration
          secret:
            secretName: posthouse-relay
        - name: data
          persistentVolumeClaim:
            claimName: posthouse-relay
        - name: backups
          persistentVolumeClaim:
            claimName: posthouse-backups
---
apiVersion: v1
kind: Service
metadata:
  name: posthouse-relay
spec:
  type: LoadBalancer
  # Preserves client IP addresses, which the relay needs for its per-address limits.
  externalTrafficPolicy: Local
  selector:
    app: posthouse-relay
  ports:
    - name: clients
      port: 443
      targetPort: clients
    - name: peers-tcp
      port: 6481
      targetPort: peers-tcp
    - name: peers-udp
      port: 6481
      targetPort: peers-udp
      protocol: UDP
    - name: calls-tcp
      port: 3478
      targetPort: calls-tcp
    - name: calls-udp
      port: 3478
      targetPort: calls-udp
      protocol: UDP
