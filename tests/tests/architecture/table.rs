//! The table of ARCHITECTURE.md, "Layers", as data: who may depend on whom.

/// What a crate may depend on.
pub(crate) struct Crate {
    pub(crate) folder: &'static str,
    pub(crate) name: &'static str,
    /// Crates of this workspace that it may depend on.
    pub(crate) siblings: &'static [&'static str],
    /// All other crates that it may depend on, where the list is closed.
    pub(crate) only: Option<&'static [&'static str]>,
    /// Crates that it never depends on.
    pub(crate) never: &'static [&'static str],
}

/// Crates that hold sockets or run tasks.
const IO: &[&str] =
    &["tokio", "tokio-util", "futures", "axum", "axum-server", "libp2p", "libp2p-stream", "reqwest", "sqlx"];

pub(crate) const CRATES: &[Crate] = &[
    Crate {
        folder: "spec",
        name: "posthouse-spec",
        siblings: &[],
        only: Some(&["minicbor", "serde", "thiserror", "hex", "base64", "bytes", "utoipa"]),
        never: &[],
    },
    Crate {
        folder: "crypto",
        name: "posthouse-crypto",
        siblings: &["posthouse-spec"],
        only: None,
        never: IO,
    },
    Crate {
        folder: "federation",
        name: "posthouse-federation",
        siblings: &["posthouse-spec", "posthouse-crypto"],
        only: None,
        never: &["sqlx", "axum", "openmls"],
    },
    Crate {
        folder: "relay/rules",
        name: "posthouse-relay-rules",
        siblings: &["posthouse-spec", "posthouse-crypto"],
        only: Some(&["rapidhash", "thiserror"]),
        never: &[],
    },
    Crate {
        folder: "relay/store",
        name: "posthouse-relay-store",
        siblings: &["posthouse-spec", "posthouse-crypto", "posthouse-relay-rules"],
        only: None,
        never: &["openmls", "libp2p", "libp2p-stream", "axum", "utoipa"],
    },
    Crate {
        folder: "relay/config",
        name: "posthouse-relay-config",
        siblings: &[
            "posthouse-spec",
            "posthouse-crypto",
            "posthouse-federation",
            "posthouse-relay-rules",
            "posthouse-relay-store",
        ],
        only: None,
        never: &["openmls", "libp2p", "libp2p-stream", "axum", "sqlx"],
    },
    Crate {
        folder: "relay/turn",
        name: "posthouse-relay-turn",
        siblings: &["posthouse-spec", "posthouse-federation"],
        only: None,
        never: &["openmls", "libp2p", "libp2p-stream", "axum", "sqlx", "reqwest"],
    },
    Crate {
        folder: "relay/services",
        name: "posthouse-relay-services",
        siblings: &[
            "posthouse-spec",
            "posthouse-crypto",
            "posthouse-federation",
            "posthouse-relay-rules",
            "posthouse-relay-store",
            "posthouse-relay-config",
            "posthouse-relay-turn",
        ],
        only: None,
        never: &["openmls", "libp2p", "libp2p-stream", "sqlx"],
    },
    Crate {
        folder: "relay/operator",
        name: "posthouse-relay-operator",
        siblings: &[
            "posthouse-spec",
            "posthouse-crypto",
            "posthouse-federation",
            "posthouse-relay-rules",
            "posthouse-relay-store",
            "posthouse-relay-config",
            "posthouse-relay-turn",
            "posthouse-relay-services",
        ],
        only: None,
        never: &["openmls", "libp2p", "libp2p-stream", "sqlx"],
    },
    Crate {
        folder: "relay",
        name: "posthouse-relay",
        siblings: &[
            "posthouse-spec",
            "posthouse-crypto",
            "posthouse-federation",
            "posthouse-relay-rules",
            "posthouse-relay-store",
            "posthouse-relay-config",
            "posthouse-relay-turn",
            "posthouse-relay-services",
            "posthouse-relay-operator",
        ],
        only: None,
        never: &["openmls", "libp2p", "libp2p-stream"],
    },
    Crate {
        folder: "client/media",
        name: "posthouse-media",
        siblings: &["posthouse-spec"],
        only: None,
        never: IO,
    },
    Crate {
        folder: "client/import",
        name: "posthouse-import",
        siblings: &["posthouse-media"],
        only: None,
        never: IO,
    },
    Crate {
        folder: "client/runtime",
        name: "posthouse-runtime",
        siblings: &[],
        only: None,
        never: &["openmls", "sqlx", "libp2p", "axum", "reqwest"],
    },
    Crate {
        folder: "client",
        name: "posthouse-client",
        siblings: &[
            "posthouse-spec",
            "posthouse-crypto",
            "posthouse-media",
            "posthouse-import",
            "posthouse-runtime",
        ],
        only: None,
        never: &["openmls", "libp2p", "axum"],
    },
    Crate {
        folder: "client/service",
        name: "posthouse-service",
        siblings: &["posthouse-spec", "posthouse-runtime", "posthouse-client"],
        only: None,
        never: &[
            "openmls", "sqlx", "rusqlite", "libp2p", "axum", "reqwest", "rustix", "nix", "libc", "socket2",
        ],
    },
    Crate {
        folder: "client/platform",
        name: "posthouse-platform",
        siblings: &["posthouse-client", "posthouse-service"],
        only: None,
        never: &["openmls", "sqlx", "rusqlite", "libp2p", "axum", "reqwest"],
    },
    Crate {
        folder: "client/webhook",
        name: "posthouse-webhook",
        siblings: &["posthouse-spec", "posthouse-import", "posthouse-client", "posthouse-service"],
        only: None,
        never: &["openmls", "sqlx", "rusqlite", "libp2p", "axum", "reqwest"],
    },
    Crate {
        folder: "client-cli",
        name: "posthouse",
        siblings: &[
            "posthouse-spec",
            "posthouse-client",
            "posthouse-service",
            "posthouse-platform",
            "posthouse-webhook",
        ],
        only: None,
        never: &["openmls", "sqlx", "rusqlite", "libp2p", "axum", "reqwest"],
    },
    Crate {
        folder: "app/page",
        name: "posthouse-page",
        siblings: &[],
        only: Some(&["anyhow", "rust-embed"]),
        never: &[],
    },
    Crate {
        folder: "app/window",
        name: "posthouse-window",
        siblings: &["posthouse-spec", "posthouse-runtime", "posthouse-client", "posthouse-service"],
        only: None,
        never: &["openmls", "sqlx", "rusqlite", "libp2p", "reqwest"],
    },
    Crate {
        folder: "app/web",
        name: "posthouse-web",
        siblings: &["posthouse-runtime", "posthouse-client", "posthouse-service", "posthouse-window"],
        only: None,
        never: &["openmls", "sqlx", "rusqlite", "libp2p", "reqwest"],
    },
    Crate {
        folder: "desktop",
        name: "posthouse-desktop",
        siblings: &[
            "posthouse-client",
            "posthouse-service",
            "posthouse-platform",
            "posthouse-page",
            "posthouse-window",
        ],
        only: None,
        never: &["openmls", "sqlx", "rusqlite", "libp2p"],
    },
];

/// The folders at the top of the repository.
pub(crate) const TOP_LEVEL: &[&str] = &[
    "app",
    "client",
    "client-cli",
    "crypto",
    "desktop",
    "docs",
    "federation",
    "packaging",
    "relay",
    "spec",
    "tests",
];

/// Crates that read keys or draw on a terminal. Only `client-cli` may have them among its dependencies.
pub(crate) const TERMINAL: &[&str] =
    &["ratatui", "ratatui-core", "crossterm", "rpassword", "textwrap", "posthouse"];

/// Folders of the crates that also run on Windows and macOS.
pub(crate) const PORTABLE: &[&str] = &[
    "spec",
    "crypto",
    "client/media",
    "client/import",
    "client/runtime",
    "client",
    "client/service",
    "client/platform",
    "client/webhook",
    "client-cli",
    "app/window",
    "desktop",
];

/// Folders of the crates that also run in a browser, above `client/runtime`.
pub(crate) const IN_BROWSER: &[&str] = &["client/import", "client", "client/service", "app/window"];

/// Paths that compile for a browser, and panic there. `client/runtime` has what takes their place.
pub(crate) const NOT_IN_BROWSER: &[&str] = &[
    "std::env::temp_dir",
    "std::thread",
    "std::time::Instant",
    "std::time::SystemTime",
    "tokio::runtime",
    "tokio::spawn",
    "tokio::task",
    "tokio::time",
    "tokio_util::task::AbortOnDropHandle",
];

/// Paths that only a module `system` of such a crate may name, each with everything below it.
pub(crate) const SYSTEM_PATHS: &[&str] = &[
    "std::os",
    "tokio::signal",
    "tokio::net::unix",
    "tokio::net::windows",
    "tokio::net::UnixListener",
    "tokio::net::UnixSocket",
    "tokio::net::UnixStream",
    "libc",
    "nix",
    "rustix",
    "signal_hook",
    "keyring",
    "keyring_core",
    "ksni",
    "notify_rust",
    "zbus",
    "interprocess",
    "listeners",
    "tao",
    "terminput",
    "tray_icon",
    "windows",
    "windows_permissions",
    "windows_registry",
    "winsafe",
];

/// Texts that only such a module may contain: conditions, and beginnings of the names of special files and variables.
pub(crate) const SYSTEM_TEXTS: &[&str] = &[
    "(unix",
    "(windows",
    "target_os",
    "target_family",
    "\"/proc",
    "\"/dev",
    "\"/bin",
    "\"/etc",
    "\"/tmp",
    "\"HOME\"",
    "\"XDG_",
    "APPDATA\"",
    "\"xdg-",
    "(\"sh\")",
];

/// Two folders of a crate that may import each other.
pub(crate) struct Pair {
    /// Folder of the crate.
    pub(crate) folder: &'static str,
    pub(crate) modules: [&'static str; 2],
    pub(crate) why: &'static str,
}

pub(crate) const PAIRS: &[Pair] = &[Pair {
    folder: "client",
    modules: ["error", "model"],
    why: "`ClientError` contains errors of the model, and is the error of the model's public parsers",
}];

/// The one crate that alone may switch on the member's side of rooms in what is shipped.
pub(crate) const MEMBER_SIDE: &str = "client";

/// What the files of a module may not name.
pub(crate) struct Module {
    pub(crate) folder: &'static str,
    /// Modules of the crate, each with everything below it.
    pub(crate) modules: &'static [&'static str],
    /// Paths, each with everything below it.
    pub(crate) never: &'static [&'static str],
    pub(crate) why: &'static str,
}

pub(crate) const MODULES: &[Module] = &[
    Module {
        folder: "federation",
        modules: &["link", "schedule", "retry", "policy", "conduct", "budget"],
        never: &["tokio", "tokio_util", "futures", "libp2p", "libp2p_stream", "reqwest", "async_trait"],
        why: "the link is sans-IO: sockets and tasks live in node",
    },
    Module {
        folder: "federation",
        modules: &["link", "schedule", "retry", "policy", "conduct", "budget"],
        never: &["std::time", "rand", "rand_core", "getrandom"],
        why: "time and randomness are arguments of core logic",
    },
    Module {
        folder: "federation",
        modules: &["link", "schedule", "retry", "policy", "conduct", "budget"],
        never: &["crate::codec", "crate::behaviour", "crate::node", "crate::discovery"],
        why: "a core module imports nothing that does I/O",
    },
    Module {
        folder: "federation",
        modules: &["codec", "behaviour", "discovery"],
        never: &["crate::node"],
        why: "the node stands on these, not they on it",
    },
    Module {
        folder: "relay/rules",
        modules: &["lane", "mailbox", "quota", "room", "wake"],
        never: &["std::time"],
        why: "these are pure rules over their arguments",
    },
    Module {
        folder: "relay/turn",
        modules: &["client", "packet", "switch", "ticket"],
        never: &["tokio", "tokio_util", "socket2", "quinn_udp", "std::time", "rand::rng", "rand::random"],
        why: "the switch is sans-IO, and takes time and a seed as arguments",
    },
    Module {
        folder: "relay/config",
        modules: &["identity::keys"],
        never: &["tokio", "std::time", "posthouse_relay_store::Store"],
        why: "keys are read, replaced and written without knowing who uses them",
    },
    Module {
        folder: "relay/services",
        modules: &["federation::mailbags::plan"],
        never: &["tokio", "futures", "std::time", "rand", "posthouse_relay_store::Store", "crate::network"],
        why: "the plan of mailbags is a pure function over its arguments",
    },
    Module {
        folder: "relay/services",
        modules: &[
            "accounts",
            "acme",
            "blobs",
            "calls",
            "cluster",
            "federation",
            "gateway",
            "hub",
            "registration",
            "sessions",
            "wake",
        ],
        never: &["crate::http"],
        why: "the API uses these, not the reverse",
    },
    Module {
        folder: "relay/services",
        modules: &["cluster"],
        never: &["posthouse_federation", "crate::federation", "crate::network"],
        why: "nodes carry requests and sockets to the owner, whatever answers them there",
    },
    Module {
        folder: "relay/services",
        modules: &["http"],
        never: &["posthouse_federation", "crate::federation"],
        why: "a handler uses accounts, rooms, sessions and the store, never the federation itself",
    },
    Module {
        folder: "relay/operator",
        modules: &["api", "backup", "check", "control", "doctor", "key_rotation", "peers", "scim"],
        never: &["crate::commands", "posthouse_relay_services::http"],
        why: "the operator gets the same answers with and without a running relay; the commands carry them",
    },
    Module {
        folder: "client",
        modules: &["calls"],
        never: &["tokio", "rusqlite", "reqwest", "posthouse_runtime", "crate::clock", "crate::context"],
        why: "the signalling of calls is a state machine without I/O, which takes the time as an argument",
    },
    Module {
        folder: "client",
        modules: &["model", "text", "error"],
        never: &[
            "rusqlite",
            "sqlx",
            "tokio",
            "posthouse_runtime",
            "reqwest",
            "crate::vault",
            "crate::sync",
            "crate::rooms",
            "crate::client",
        ],
        why: "public data and errors are below everything that uses them",
    },
    Module {
        folder: "client",
        modules: &["vault"],
        never: &[
            "reqwest",
            "tokio_tungstenite",
            "crate::connection",
            "crate::sync",
            "crate::rooms",
            "crate::client",
        ],
        why: "the vault is below everything that is kept in it",
    },
    Module {
        folder: "client/service",
        modules: &[
            "account",
            "command",
            "enrolment",
            "failure",
            "open_vault",
            "output",
            "platform",
            "rpc",
            "session",
            "sign_out",
            "unlock",
            "vault",
            "view",
        ],
        never: &[
            "std::env",
            "std::io::IsTerminal",
            "std::io::stderr",
            "std::io::stdin",
            "std::io::stdout",
            "std::net",
            "std::os",
            "std::process",
            "std::thread",
            "tokio::io::stderr",
            "tokio::io::stdin",
            "tokio::io::stdout",
            "tokio::net",
            "tokio::process",
            "tokio::runtime",
            "tokio::signal",
            "tokio::task::spawn_blocking",
            "posthouse_runtime::task::spawn_blocking",
        ],
        why: "the service has no terminal, sockets, signals or threads: they belong to a shell or to client/platform",
    },
    Module {
        folder: "client/service",
        modules: &["command", "session"],
        never: &["crate::account", "crate::platform", "crate::rpc", "crate::vault"],
        why: "a command runs the same way from the command line, a running `listen` and JSON-RPC",
    },
    Module {
        folder: "client/service",
        modules: &["output"],
        never: &["crate::command", "crate::rpc", "crate::session", "crate::vault"],
        why: "output is below everything that reports",
    },
    Module {
        folder: "client-cli",
        modules: &["output"],
        never: &["crate::args", "crate::chat", "crate::local", "crate::rpc", "crate::vault"],
        why: "output is below everything that prints",
    },
];
