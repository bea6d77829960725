//! The container image, and the files for Docker and Kubernetes. systemd plays the container engine: it runs the unpacked image as the
//! files say, with nothing else in its root, no rights, and one writable folder.

use std::fs;
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use anyhow::{Context as _, Result, ensure};
use posthouse_relay::config::{self, Settings};
use posthouse_tests::{CleanSystem, Programs, tools};
use serde_json::Value;
use yaml_rust2::{Yaml, YamlLoader};

use super::two_systems::{Host, Installation, federate, until_served};
use super::{once, pack};
use crate::certificates::Authority;

/// The unpacked image in the system, and the volume with the data.
const ROOT: &str = "/srv/image";
const VOLUME: &str = "/srv/volume";
/// Port at which people connect.
const HTTPS: i64 = 443;

/// Makes the image and returns its path.
fn make_image(folder: &str) -> Result<PathBuf> {
    Ok(fs::read_dir(pack("image", folder, &[])?)?.next().context("there is no image")??.path())
}

fn image() -> Result<PathBuf> {
    static IMAGE: OnceLock<Result<PathBuf, String>> = OnceLock::new();
    once(&IMAGE, || make_image("image"))
}

#[test]
#[ignore = "makes packages and starts whole systems: `.ci/run --long` runs it"]
fn the_same_program_makes_the_same_image_which_other_tools_read() -> Result<()> {
    let one = image()?;
    ensure!(fs::read(&one)? == fs::read(make_image("same-image")?)?, "the images differ");
    let Some(skopeo) = tools::require("skopeo", "apt-get install skopeo")? else { return Ok(()) };
    for form in ["oci-archive", "docker-archive"] {
        let output =
            Command::new(&skopeo).args(["inspect", &format!("{form}:{}", one.display())]).output()?;
        let read: Value = serde_json::from_slice(&output.stdout)
            .with_context(|| format!("{form}: {}", String::from_utf8_lossy(&output.stderr)))?;
        ensure!(
            read["Os"] == "linux" && read["Layers"].as_array().is_some_and(|layers| layers.len() == 1),
            "{read}"
        );
    }
    Ok(())
}

/// How a file runs the image.
struct Deployment {
    /// Variables of the container, `NAME=VALUE`.
    environment: Vec<String>,
    /// The configuration file and its content.
    configuration: Option<(String, String)>,
    /// Port of the container to which port 443 leads.
    https: u16,
    /// Folder of the container that lasts.
    data: String,
    /// Paths that must answer with 200.
    probes: Vec<String>,
}

fn text(value: &Yaml) -> Result<String> {
    match value {
        Yaml::String(text) => Ok(text.clone()),
        Yaml::Integer(number) => Ok(number.to_string()),
        other => Err(anyhow::anyhow!("{other:?} is no text")),
    }
}

fn items(value: &Yaml) -> impl Iterator<Item = &Yaml> {
    value.as_vec().into_iter().flatten()
}

fn read(name: &str) -> Result<Vec<Yaml>> {
    let text = fs::read_to_string(Programs::workspace().join("docs/operator").join(name))?;
    YamlLoader::load_from_str(&text).with_context(|| name.to_owned())
}

fn compose() -> Result<Deployment> {
    let file = read("compose.yaml")?;
    let relay = &file[0]["services"]["relay"];
    let mut environment = Vec::new();
    for (name, value) in relay["environment"].as_hash().context("no environment")? {
        environment.push(format!("{}={}", text(name)?, text(value)?));
    }
    let port = items(&relay["ports"]).find_map(|port| port.as_str()?.strip_prefix(&format!("{HTTPS}:")));
    let volume = relay["volumes"][0].as_str().and_then(|volume| volume.split_once(':'));
    Ok(Deployment {
        environment,
        configuration: None,
        https: port.context("port 443 is not published")?.parse()?,
        data: volume.context("no volume")?.1.to_owned(),
        probes: Vec::new(),
    })
}

fn kubernetes() -> Result<Deployment> {
    let file = read("kubernetes.yaml")?;
    let object = |kind: &str| {
        file.iter().find(|object| object["kind"].as_str() == Some(kind)).context(kind.to_owned())
    };
    let deployment = object("Deployment")?;
    ensure!(deployment["spec"]["replicas"].as_i64() == Some(1), "one data folder has one relay");
    ensure!(deployment["spec"]["strategy"]["type"].as_str() == Some("Recreate"), "two relays at one time");
    let pod = &deployment["spec"]["template"]["spec"];
    let relay = &pod["containers"][0];

    let service = object("Service")?;
    let entrance = items(&service["spec"]["ports"]).find(|port| port["port"].as_i64() == Some(HTTPS));
    let target = &entrance.context("port 443 is not published")?["targetPort"];
    let port = items(&relay["ports"]).find(|port| port["name"] == *target).context("no such port")?;
    for port in items(&service["spec"]["ports"]) {
        ensure!(
            items(&relay["ports"]).any(|own| own["name"] == port["targetPort"]),
            "{port:?} leads nowhere"
        );
    }

    let folder = |name: &str| {
        let mount = items(&relay["volumeMounts"]).find(|mount| mount["name"].as_str() == Some(name));
        text(&mount.with_context(|| format!("{name} is not mounted"))?["mountPath"])
    };
    let mut environment = Vec::new();
    for variable in items(&relay["env"]) {
        environment.push(format!("{}={}", text(&variable["name"])?, text(&variable["value"])?));
    }
    let mut probes = Vec::new();
    for probe in ["startupProbe", "livenessProbe", "readinessProbe"] {
        let request = &relay[probe]["httpGet"];
        ensure!(request["scheme"].as_str() == Some("HTTPS") && request["port"] == *target, "{request:?}");
        probes.push(text(&request["path"])?);
    }
    let file = text(&object("Secret")?["stringData"]["relay.toml"])?;
    Ok(Deployment {
        environment,
        configuration: Some((format!("{}/relay.toml", folder("configuration")?), file)),
        https: port["containerPort"].as_i64().context("no port")?.try_into()?,
        data: folder("data")?,
        probes,
    })
}

/// Unpacks the image as a container engine does. Returns its configuration.
fn unpack(system: &CleanSystem) -> Result<Value> {
    let folder = tempfile::tempdir()?;
    let unpacked = |archive: &Path, to: &Path| -> Result<()> {
        fs::create_dir_all(to)?;
        let status = Command::new("tar").arg("-xf").arg(archive).arg("-C").arg(to).status()?;
        ensure!(status.success(), "tar ended with {status}");
        Ok(())
    };
    let layout = folder.path().join("layout");
    unpacked(&image()?, &layout)?;
    let blob = |descriptor: &Value| -> Result<PathBuf> {
        let digest = descriptor["digest"].as_str().context("no digest")?;
        Ok(layout.join("blobs").join(digest.replace(':', "/")))
    };
    let json = |path: PathBuf| -> Result<Value> { Ok(serde_json::from_slice(&fs::read(path)?)?) };
    let manifest = json(blob(&json(layout.join("index.json"))?["manifests"][0])?)?;
    unpacked(&blob(&manifest["layers"][0])?, &system.path(ROOT))?;
    Ok(json(blob(&manifest["config"])?)?["config"].clone())
}

/// Returns the options with which systemd runs the image, and the program in it.
fn engine(image: &Value, deployment: &Deployment) -> Result<(String, String)> {
    let word = |value: &Value| value.as_str().map(str::to_owned).context("the image says nothing about it");
    let user = word(&image["User"])?;
    let (user, group) = user.split_once(':').context("no group")?;
    ensure!(image["Volumes"][&deployment.data].is_object(), "{} is no volume of the image", deployment.data);
    let mut options = format!(
        "--quiet --collect --property=RootDirectory={ROOT} --property=MountAPIVFS=yes --property=ProtectSystem=strict \
        --property=BindPaths={VOLUME}:{} --property=BindReadOnlyPaths=/etc/hosts --property=CapabilityBoundingSet= \
        --property=NoNewPrivileges=yes --property=User={user} --property=Group={group} --property=WorkingDirectory={}",
        deployment.data,
        word(&image["WorkingDir"])?
    );
    for variable in &deployment.environment {
        options.push_str(&format!(" '--setenv={variable}'"));
    }
    Ok((options, word(&image["Entrypoint"][0])?))
}

impl Installation for Deployment {
    fn https(&self) -> u16 {
        self.https
    }

    async fn run(&self, host: &Host, authority: &Authority) -> Result<()> {
        let system = &host.system;
        let image = unpack(system)?;
        ensure!(!system.path(ROOT).join("bin/sh").exists() && !system.path(ROOT).join("usr/bin/sh").exists());
        // systemd knows users by name only. Kubernetes gives a volume to the group of its fsGroup.
        system.root(&format!(
            "groupadd --gid 10001 relay && useradd --uid 10001 --gid 10001 relay && install -d -m 2775 -g relay {VOLUME}
            cat /usr/local/share/ca-certificates/*.crt >>{ROOT}/etc/ssl/certs/ca-certificates.crt"
        ))?;
        publish(host.address, self.https)?;
        let here = |text: &str| text.replace("letsencrypt", &authority.url).replace("a.example", host.domain);
        if let Some((path, text)) = &self.configuration {
            let path = system.path(ROOT).join(path.trim_start_matches('/'));
            fs::create_dir_all(path.parent().context("a file is in a folder")?)?;
            fs::write(path, here(text))?;
        }
        let (options, program) = engine(&image, self)?;
        let options = here(&options);
        system.root(&format!("systemd-run --pipe --wait {options} {program} check"))?;
        system.root(&format!("systemd-run --unit=relay {options} {program} serve"))?;
        let client = until_served(host, authority, self.https).await?;
        for probe in &self.probes {
            client
                .get(format!("https://{}:{}{probe}", host.domain, self.https))
                .send()
                .await?
                .error_for_status()?;
        }
        let link = system.root(&format!("systemd-run --pipe --wait {options} {program} invite --link"))?;
        ensure!(link.starts_with(&format!("https://{}/join", host.domain)), "{link}");
        host.run("sudo apt install ./posthouse_*.deb")?;
        host.run(&format!("posthouse register {} --invite '{}'", host.person, link.trim())).map(drop)
    }
}

/// Leads port 443 of an address to a port of the container, in the network of the calling thread.
fn publish(address: Ipv4Addr, port: u16) -> Result<()> {
    let chain = |hook| {
        format!(
            "chain {hook} {{ type nat hook {hook} priority -100; ip daddr {address} tcp dport {HTTPS} dnat to {address}:{port}; }};"
        )
    };
    let rules = format!("table ip engine {{ {} }}", ["prerouting", "output"].map(chain).join(" "));
    let output = Command::new("nft").arg(rules).output().context("running nft")?;
    ensure!(output.status.success(), "nft: {}", String::from_utf8_lossy(&output.stderr));
    Ok(())
}

#[test]
#[ignore = "makes packages and starts whole systems: `.ci/run --long` runs it"]
fn the_files_for_docker_and_for_kubernetes_run_relays_that_federate() -> Result<()> {
    let Some(_) = tools::require("nft", "apt-get install nftables")? else { return Ok(()) };
    federate(&compose()?, &kubernetes()?)
}

#[test]
fn the_files_for_docker_keep_the_addresses_of_clients_with_ipv6() -> Result<()> {
    for name in ["compose.yaml", "cluster/compose.yaml"] {
        ensure!(read(name)?[0]["networks"]["default"]["enable_ipv6"].as_bool() == Some(true), "{name}");
    }
    Ok(())
}

/// Folder with the configuration and the secrets in the examples for a cluster.
const SECRETS: &str = "/etc/posthouse";

/// Loads the configuration of a node, with the files that the examples name in a temporary folder.
fn node_settings(file: &str, environment: Vec<(String, String)>) -> Result<Settings> {
    let folder = tempfile::tempdir()?;
    let here = |text: &str| text.replace(SECRETS, &folder.path().display().to_string());
    let secret = "a-secret-that-is-long-enough-for-all-files";
    for name in ["tls.crt", "tls.key", "postgres.password", "store.secret"] {
        fs::write(folder.path().join(name), secret)?;
    }
    fs::write(folder.path().join("s3.key"), format!("key-id\n{secret}\n"))?;
    let path = folder.path().join("relay.toml");
    fs::write(&path, here(file))?;
    let environment = environment.into_iter().map(|(name, value)| (name, here(&value)));
    let config = config::load(Some(&path), environment, Vec::new())?.config;
    let url = config.store.url.clone().unwrap_or_default();
    // The driver knows only public authorities, and those do not sign internal names.
    ensure!(url.contains(&here("sslmode=verify-full&sslrootcert=/etc/posthouse/")), "{url}");
    let settings = config.settings()?;
    ensure!(settings.cluster.as_ref().is_some_and(|cluster| cluster.announce.is_some()), "it is no node");
    Ok(settings)
}

/// Returns the entries of a mapping with those that `<<` merges into it.
fn merged(mapping: &Yaml) -> Result<Vec<(String, String)>> {
    let mut entries = Vec::new();
    for (name, value) in mapping.as_hash().context("no mapping")? {
        match text(name)?.as_str() {
            "<<" => entries.extend(merged(value)?),
            name => entries.push((name.to_owned(), text(value)?)),
        }
    }
    Ok(entries)
}

#[test]
fn the_cluster_for_docker_has_three_nodes_that_relays_reach_without_the_balancer() -> Result<()> {
    let file = read("cluster/compose.yaml")?;
    let balancer = fs::read_to_string(Programs::workspace().join("docs/operator/cluster/haproxy.cfg"))?;
    let servers: Vec<_> = balancer.lines().filter_map(|line| line.trim().strip_prefix("server ")).collect();
    ensure!(servers.len() == 3 && !balancer.contains("mode tcp"), "it would hide the addresses of relays");
    for (at, server) in servers.into_iter().enumerate() {
        let (name, _) = server.split_once(' ').context("no address")?;
        let node = &file[0]["services"][name];
        let settings = node_settings("", merged(&node["environment"])?).with_context(|| name.to_owned())?;
        ensure!(server == format!("{name} {name}:{}", settings.http.listen.port()), "{server}");
        let cluster = settings.cluster.context("it is no node")?;
        ensure!(cluster.announce == Some(format!("{name}:{}", cluster.listen.port())), "{cluster:?}");
        let (_, port) = settings.peers.announce[at].rsplit_once("/tcp/").context("no port")?;
        ensure!(
            text(&node["ports"][0])? == format!("{port}:{}", settings.peers.listen[0].port()),
            "{node:?}"
        );
        let volumes = items(&node["volumes"]).map(text).collect::<Result<Vec<_>>>()?;
        let wanted = [format!("./secrets:{SECRETS}:ro"), format!("{name}:{}", compose()?.data)];
        ensure!(volumes == wanted && !file[0]["volumes"][name].is_badvalue(), "{volumes:?}");
    }
    let port = text(&file[0]["services"]["balancer"]["ports"][0])?;
    let port = port.strip_prefix(&format!("{HTTPS}:")).context("port 443 is not published")?;
    ensure!(balancer.contains(&format!("bind :{port} ")), "port 443 leads nowhere");
    Ok(())
}

#[test]
fn the_cluster_for_kubernetes_keeps_its_keys_and_announces_each_node() -> Result<()> {
    let file = read("cluster/kubernetes.yaml")?;
    let objects =
        |kind: &'static str| file.iter().filter(move |object| object["kind"].as_str() == Some(kind));
    let set = &objects("StatefulSet").next().context("no StatefulSet")?["spec"];
    let relay = &set["template"]["spec"]["containers"][0];
    let mut environment = Vec::new();
    for variable in items(&relay["env"]).filter(|variable| !variable["value"].is_badvalue()) {
        environment
            .push((text(&variable["name"])?, text(&variable["value"])?.replace("$(POD_IP)", "fd00::7")));
    }
    let configuration = &objects("ConfigMap").next().context("no ConfigMap")?["data"]["relay.toml"];
    let settings = node_settings(&text(configuration)?, environment)?;
    let announced = settings.cluster.as_ref().and_then(|cluster| cluster.announce.as_deref());
    ensure!(announced == Some("[fd00::7]:6483"), "{announced:?}");

    let lasting = &set["volumeClaimTemplates"][0]["metadata"]["name"];
    let mount = items(&relay["volumeMounts"]).find(|mount| mount["name"] == *lasting);
    ensure!(settings.data.starts_with(text(&mount.context("no volume lasts")?["mountPath"])?));
    ensure!(items(&set["template"]["spec"]["volumes"]).all(|volume| volume["name"] != *lasting));

    let mut for_relays = 0;
    for service in objects("Service").map(|service| &service["spec"]) {
        ensure!(service["externalTrafficPolicy"].as_str() == Some("Local"), "it would hide addresses");
        let (outer, target) = (&service["ports"][0]["port"], &service["ports"][0]["targetPort"]);
        let port = items(&relay["ports"]).find(|port| port["name"] == *target).context("no such port")?;
        let listen = if outer.as_i64() == Some(HTTPS) {
            settings.http.listen
        } else {
            ensure!(settings.peers.announce[for_relays].ends_with(&format!("/tcp/{}", text(outer)?)));
            for_relays += 1;
            settings.peers.listen[0]
        };
        ensure!(port["containerPort"].as_i64() == Some(listen.port().into()), "{port:?}");
    }
    ensure!(for_relays == settings.peers.announce.len() && text(&set["replicas"])? == for_relays.to_string());
    Ok(())
}

#[test]
fn the_jobs_that_split_the_store_have_the_settings_of_a_node_and_never_start_by_themselves() -> Result<()> {
    let split = ["migrate", "--shards=3"];
    let compose = read("cluster/compose.yaml")?;
    let (job, node) = (&compose[0]["services"]["shards"], &compose[0]["services"]["node1"]);
    ensure!(texts(&job["command"])? == split && !texts(&job["profiles"])?.is_empty());
    ensure!(
        merged(&job["environment"])? == merged(&node["environment"])? && job["volumes"] == node["volumes"]
    );

    let (job, restore) = (read("cluster/shards.yaml")?, read("cluster/restore.yaml")?);
    let (pod, restore) = (&job[0]["spec"]["template"]["spec"], &restore[0]["spec"]);
    ensure!(texts(&pod["containers"][0]["args"])? == split);
    for key in ["image", "env", "securityContext"] {
        ensure!(pod["containers"][0][key] == restore["initContainers"][0][key], "{key}");
    }
    ensure!(named(&pod["volumes"], "configuration")? == named(&restore["volumes"], "configuration")?);
    Ok(())
}

/// The arguments of the container that makes backups.
const DAILY: [&str; 4] = ["backup", "daily", "/backups", "--keep=7"];

fn texts(list: &Yaml) -> Result<Vec<String>> {
    items(list).map(text).collect()
}

#[test]
fn the_files_for_docker_back_up_their_relay_into_another_volume() -> Result<()> {
    for (name, relay) in [("compose.yaml", "relay"), ("cluster/compose.yaml", "node1")] {
        let file = read(name)?;
        let (relay, backups) = (&file[0]["services"][relay], &file[0]["services"]["backups"]);
        ensure!(texts(&backups["command"])? == DAILY, "{name}");
        ensure!(merged(&backups["environment"])? == merged(&relay["environment"])?, "{name}");
        let mut volumes = texts(&relay["volumes"])?;
        volumes.push("backups:/backups".to_owned());
        ensure!(texts(&backups["volumes"])? == volumes, "{name}");
        ensure!(!file[0]["volumes"]["backups"].is_badvalue(), "{name}");
    }
    Ok(())
}

/// Returns the entry of a list that has this name.
fn named<'a>(list: &'a Yaml, name: &str) -> Result<&'a Yaml> {
    items(list).find(|entry| entry["name"].as_str() == Some(name)).with_context(|| format!("no {name}"))
}

#[test]
fn the_files_for_kubernetes_restore_from_the_volume_into_which_they_back_up() -> Result<()> {
    let shell = read("backup-shell.yaml")?;
    for (folder, list, data) in
        [(".", "containers", "posthouse-relay"), ("cluster", "initContainers", "data-posthouse-relay-0")]
    {
        let file = read(&format!("{folder}/kubernetes.yaml"))?;
        let deployment = file.iter().find(|object| object["kind"].as_str() == Some("Deployment"));
        let pod = &deployment.context("no Deployment")?["spec"]["template"]["spec"];
        let (daily, volume) = (named(&pod["containers"], "backups")?, named(&pod["volumes"], "backups")?);
        ensure!(texts(&daily["args"])? == DAILY, "{folder}");
        ensure!(text(&named(&daily["volumeMounts"], "backups")?["mountPath"])? == "/backups", "{folder}");
        let mut claims =
            file.iter().filter(|object| object["kind"].as_str() == Some("PersistentVolumeClaim"));
        ensure!(
            claims.any(|claim| claim["metadata"]["name"] == volume["persistentVolumeClaim"]["claimName"])
        );

        let restore = read(&format!("{folder}/restore.yaml"))?;
        let restore = &restore[0]["spec"];
        for key in ["image", "env", "volumeMounts"] {
            ensure!(restore[list][0][key] == daily[key], "{folder}: {key}");
        }
        ensure!(text(&named(&restore["volumes"], "data")?["persistentVolumeClaim"]["claimName"])? == data);
        for other in [restore, &shell[0]["spec"]] {
            ensure!(named(&other["volumes"], "backups")? == volume, "{folder}");
            ensure!(other["securityContext"] == pod["securityContext"], "the files would get other rights");
        }
    }
    Ok(())
}
