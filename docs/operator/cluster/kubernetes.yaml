# A cluster of three nodes in Kubernetes. You provide PostgreSQL and the S3 bucket. See ../cluster.md.
# Set your domain and the image, and then run:
#   kubectl create secret tls posthouse-tls --cert fullchain.pem --key privkey.pem      (or let cert-manager manage it)
#   kubectl create secret generic posthouse-relay --from-file store.secret --from-file postgres.password --from-file s3.key \
#     --from-file postgres-ca.pem
#   kubectl apply --filename kubernetes.yaml
# In DNS, point a.example to the service posthouse-relay. Point n0, n1 and n2.a.example to the three per-node services,
# which other relays connect to.
# To let all nodes carry messages, split the store into shards with the job in shards.yaml.
apiVersion: v1
kind: ConfigMap
metadata:
  name: posthouse-relay
data:
  relay.toml: |
    domain = "a.example"
    data = "/var/lib/posthouse/data"
    registration = "invite"
    public_url = "https://a.example"

    [http]
    listen = "[::]:8443"
    certificate = "tls.crt"
    key = "tls.key"
    trusted_proxies = []

    [peers]
    listen = "[::]:6481"
    announce = ["/dns/n0.a.example/tcp/6481", "/dns/n1.a.example/tcp/6481", "/dns/n2.a.example/tcp/6481"]

    [store]
    url = "postgres://posthouse@postgres-primary/posthouse?sslmode=verify-full&sslrootcert=/etc/posthouse/postgres-ca.pem"
    password_file = "postgres.password"
    secret_file = "store.secret"

    # Further database servers for the shards. Without them, the shards are on the server above.
    # [store.servers]
    # one = "postgres://posthouse@postgres-one-primary/posthouse?sslmode=verify-full&sslrootcert=/etc/posthouse/postgres-ca.pem"

    [media]
    store = "s3://posthouse/files"
    region = "eu-central-1"    # or `endpoint` for a provider other than Amazon
    access_key_file = "s3.key"

    [cluster]
    listen = "[::]:6483"
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: posthouse-relay
spec:
  replicas: 3
  serviceName: posthouse-relay
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: posthouse-relay }
  template:
    metadata:
      labels: { app: posthouse-relay }
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app: posthouse-relay }
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        # Without this, Kubernetes would make the key files group-readable at every start.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: relay
          image: posthouse-relay:0.4.0-dev
          env:
            - { name: POSTHOUSE_CONFIG, value: /etc/posthouse/relay.toml }
            - { name: POD_IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
            - { name: POSTHOUSE_CLUSTER_ANNOUNCE, value: "$(POD_IP):6483" }
          ports:
            - { name: clients, containerPort: 8443 }
            - { name: peers, containerPort: 6481 }
            - { name: nodes, containerPort: 6483 }
          startupProbe:
            httpGet: { scheme: HTTPS, port: clients, path: /healthz }
            failureThreshold: 60
          livenessProbe:
            httpGet: { scheme: HTTPS, port: clients, path: /healthz }
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { scheme: HTTPS, port: clients, path: /readyz }
            timeoutSeconds: 5
            periodSeconds: 5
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
  # Each node keeps a copy of the relay's keys. After a database restore, these are the only up-to-date copies.
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 1Gi }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: posthouse-backups
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 20Gi
---
# Backups read the database directly. ../backup.md explains how to copy a backup out and how to restore it.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: posthouse-backups
spec:
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: { app: posthouse-backups }
  template:
    metadata:
      labels: { app: posthouse-backups, mounts: posthouse-backups }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      # A restore mounts both the backup volume and the first node's volume, so they must be available on the same machine.
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { statefulset.kubernetes.io/pod-name: posthouse-relay-0 }
      containers:
        - name: backups
          image: posthouse-relay:0.4.0-dev
          args: [backup, daily, /backups, --keep=7]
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
      volumes:
        - name: configuration
          projected:
            defaultMode: 0440
            sources:
              - configMap: { name: posthouse-relay }
              - secret: { name: posthouse-relay }
              - secret: { name: posthouse-tls }
        - name: data
          emptyDir: {}
        - name: backups
          persistentVolumeClaim:
            claimName: posthouse-backups
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: posthouse-relay
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: posthouse-relay }
---
apiVersion: v1
kind: Service
metadata:
  name: posthouse-relay
spec:
  type: LoadBalancer
  # Preserves client IP addresses, which the relay needs for its per-address limits.
  externalTrafficPolicy: Local
  selector: { app: posthouse-relay }
  ports: [{ port: 443, targetPort: clients }]
---
# Other relays try each node. Only the current owner node answers.
apiVersion: v1
kind: Service
metadata:
  name: posthouse-peers-0
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  selector: { statefulset.kubernetes.io/pod-name: posthouse-relay-0 }
  ports: [{ port: 6481, targetPort: peers }]
---
apiVersion: v1
kind: Service
metadata:
  name: posthouse-peers-1
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  selector: { statefulset.kubernetes.io/pod-name: posthouse-relay-1 }
  ports: [{ port: 6481, targetPort: peers }]
---
apiVersion: v1
kind: Service
metadata:
  name: posthouse-peers-2
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  selector: { statefulset.kubernetes.io/pod-name: posthouse-relay-2 }
  ports: [{ port: 6481, targetPort: peers }]
