# A helper pod for copying backups. It mounts the backup volume and provides tar, which `kubectl cp` needs. See backup.md.
apiVersion: v1
kind: Pod
metadata:
  name: posthouse-backup-shell
  labels: { mounts: posthouse-backups }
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
  terminationGracePeriodSeconds: 1
  # Only one machine can mount the volume, so this pod must run next to any other pod that uses it.
  # If there is no such pod, this pod's own label satisfies the rule.
  affinity:
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels: { mounts: posthouse-backups }
  containers:
    - name: shell
      image: busybox:stable
      command: [sleep, "86400"]
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: { drop: [ALL] }
      volumeMounts:
        - { name: backups, mountPath: /backups }
  volumes:
    - name: backups
      persistentVolumeClaim:
        claimName: posthouse-backups
