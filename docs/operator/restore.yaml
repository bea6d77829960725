# Restores a backup of the relay in kubernetes.yaml. Set the image, and follow backup.md.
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
  containers:
    - name: restore
      image: posthouse-relay:0.4.0-dev
      args: [backup, restore, /backups/BACKUP, --replace]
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
