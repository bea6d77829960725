# Boots a copy of a Debian system in namespaces of its own. Nothing that happens in them is left when they end.
#
# `start FOLDER` prints the process id of systemd, and ends the system when standard input is closed. It calls itself as `boot`.
# If UNITS names a folder, systemd reads units only there, and runs no generators.
set -eu
export PATH=/usr/sbin:/usr/bin:/sbin:/bin

case $1 in
start)
    # Changes are written to memory, over the folder.
    mount -t tmpfs tmpfs /mnt
    mkdir /mnt/cgroup /mnt/changes /mnt/work /mnt/root
    mount -t overlay -o "lowerdir=$2,upperdir=/mnt/changes,workdir=/mnt/work" overlay /mnt/root
    # systemd wants control groups that are its own.
    mount -t cgroup2 cgroup2 /mnt/cgroup
    group=/mnt/cgroup$(sed -n 's/^0:://p' /proc/self/cgroup)/posthouse-test-$$
    mkdir "$group"
    (
        echo 0 >"$group/cgroup.procs"
        exec unshare --mount --uts --ipc --net --pid --cgroup --fork --kill-child sh -c "$SCRIPT" clean-system boot
    ) &
    read -r _ || :
    kill -9 $! || :
    wait
    # Groups can be removed when the last process has gone.
    tries=100
    while [ $tries -gt 0 ] && ! find "$group" -depth -type d -exec rmdir {} + 2>/dev/null; do
        tries=$((tries - 1))
        sleep 0.05
    done
    ;;
boot)
    cd /mnt/root
    mount -t tmpfs -o mode=755 tmpfs dev
    for device in null zero full random urandom tty; do
        touch dev/$device
        mount --bind /dev/$device dev/$device
    done
    mkdir dev/shm dev/pts
    mount -t tmpfs -o mode=1777 tmpfs dev/shm
    mount -t devpts -o newinstance,ptmxmode=0666,mode=620,gid=5 devpts dev/pts
    ln -s pts/ptmx dev/ptmx
    ln -s /proc/self/fd dev/fd
    mount -t tmpfs -o mode=755 tmpfs run
    mount -t proc proc proc
    # The settings of the kernel are those of the whole machine.
    mount --bind proc/sys proc/sys
    mount -o remount,bind,ro proc/sys
    mount -t sysfs -o ro sysfs sys
    mount -t cgroup2 cgroup2 sys/fs/cgroup
    ip link set lo up
    if [ -n "$UNITS" ]; then
        mkdir ".$UNITS"
        for target in basic sysinit; do printf '[Unit]\nDefaultDependencies=no\n' >".$UNITS/$target.target"; done
    fi
    echo debian >etc/hostname
    echo 127.0.0.1 localhost debian >etc/hosts
    read -r pid _ </proc/self/stat
    mkdir -p mnt/old
    pivot_root . mnt/old
    # Whoever reads the process id enters the root that the process has at that moment.
    exec chroot . sh -c '
        umount -l /mnt/old
        echo "$1"
        exec env -i container=posthouse-test \
            ${UNITS:+SYSTEMD_UNIT_PATH=$UNITS SYSTEMD_GENERATOR_PATH=/run/none SYSTEMD_ENVIRONMENT_GENERATOR_PATH=/run/none} \
            /lib/systemd/systemd --unit=basic.target </dev/null >/dev/null 2>&1
    ' sh "$pid"
    ;;
esac
