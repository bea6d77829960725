//! The memory above which this process opens and accepts no more connections.

use std::fs;
use std::path::Path;

use libp2p::memory_connection_limits::Behaviour;

/// The control groups of this process: cgroups(7).
const OWN_GROUPS: &str = "/proc/self/cgroup";
/// Folder in which control groups are mounted.
const GROUPS: &str = "/sys/fs/cgroup";

/// Returns the limit: three quarters of the machine's memory, or of what a container or a service may use. Returns `None`
/// if neither is known, because a limit of 0 would refuse all relays.
pub(super) fn memory_limit() -> Option<Behaviour> {
    let machine = Behaviour::with_max_percentage(1.0).max_allowed_bytes();
    let group = group_limit(&fs::read_to_string(OWN_GROUPS).unwrap_or_default(), Path::new(GROUPS));
    available(machine, group).map(|bytes| Behaviour::with_max_bytes(bytes / 4 * 3))
}

/// libp2p reports a size of 0 if `/proc/meminfo` is hidden.
fn available(machine: usize, group: Option<usize>) -> Option<usize> {
    group.into_iter().chain([machine]).filter(|bytes| *bytes > 0).min()
}

/// Returns the lowest limit of the groups in `own` and of their parents, bytes.
fn group_limit(own: &str, mounted: &Path) -> Option<usize> {
    let files = own.lines().filter_map(|line| {
        let (controllers, group) = line.split_once(':')?.1.split_once(':')?;
        let group = Path::new(group.trim_start_matches('/'));
        match controllers {
            "" => Some((mounted.to_owned(), group, "memory.max")),
            "memory" => Some((mounted.join("memory"), group, "memory.limit_in_bytes")),
            _ => None,
        }
    });
    let files =
        files.flat_map(|(root, group, name)| group.ancestors().map(move |group| root.join(group).join(name)));
    // Without a limit, version 2 says "max", and version 1 gives a huge number.
    let limits = files.filter_map(|file| fs::read_to_string(file).ok()?.trim().parse::<isize>().ok());
    limits.filter(|bytes| *bytes < isize::MAX / 2).map(isize::unsigned_abs).min()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_size_is_no_limit() {
        assert_eq!(available(0, None), None);
        assert_eq!(available(0, Some(512)), Some(512));
        assert_eq!(available(4096, Some(512)), Some(512));
        assert_eq!(available(4096, Some(8192)), Some(4096));
    }

    #[test]
    fn the_lowest_limit_of_a_group_and_its_parents_counts() {
        let mounted = tempfile::tempdir().unwrap();
        for (file, limit) in [
            ("system.slice/memory.max", "2000\n"),
            ("system.slice/relay.service/memory.max", "max\n"),
            ("system.slice/other.service/memory.max", "10\n"),
            ("memory/memory.limit_in_bytes", "9223372036854771712\n"),
            ("memory/docker/memory.limit_in_bytes", "3000\n"),
        ] {
            let file = mounted.path().join(file);
            fs::create_dir_all(file.parent().unwrap()).unwrap();
            fs::write(file, limit).unwrap();
        }
        let limit = |own| group_limit(own, mounted.path());
        assert_eq!(limit("0::/system.slice/relay.service\n"), Some(2000));
        assert_eq!(limit("5:cpu:/\n4:memory:/docker/1f\n0::/\n"), Some(3000));
        assert_eq!(limit("4:memory:/\n0::/\n"), None);
        assert_eq!(limit(""), None);
    }
}
