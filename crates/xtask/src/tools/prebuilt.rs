//! The makers' own builds of Trunk and wasm-bindgen, downloaded with `curl` and verified.

use std::path::{Path, PathBuf};
use std::{env, fs};

use sha2::{Digest, Sha256};

use crate::Outcome;
use crate::shell::{capture, command, command_with};

/// Lines of `PROGRAM VERSION OS-ARCH SHA-256 PATH`.
const ARCHIVES: &str = include_str!("prebuilt.txt");
/// Replaces `https://github.com` where that cannot be reached.
const MIRROR: &str = "DYNAMO_TOOLS_MIRROR";

/// Downloads a program and unpacks it into a folder, or says why not.
pub fn fetch(program: &str, version: &str, folder: &Path) -> Outcome {
    let platform = format!("{}-{}", env::consts::OS, env::consts::ARCH);
    let (checksum, path) =
        archive(program, version, &platform).ok_or(format!("none is known for {platform}"))?;
    let host = env::var(MIRROR).unwrap_or_else(|_| "https://github.com".to_owned());
    download(&format!("{}/{path}", host.trim_end_matches('/')), checksum, folder)
}

fn archive(program: &str, version: &str, platform: &str) -> Option<(&'static str, &'static str)> {
    let key = format!("{program} {version} {platform} ");
    ARCHIVES.lines().find_map(|line| line.strip_prefix(&key)?.split_once(' '))
}

fn download(url: &str, checksum: &str, folder: &Path) -> Outcome {
    let name = url.rsplit('/').next().unwrap_or(url);
    fs::create_dir_all(folder).map_err(|error| error.to_string())?;
    let mut curl = command("curl");
    curl.args(["--fail", "--silent", "--show-error", "--location", "--output", name]);
    // A network that drops packets must not delay the fallback.
    curl.args(["--connect-timeout", "10", "--speed-time", "15", "--speed-limit", "1000", url]);
    capture(curl.current_dir(folder))?.ok()?;
    if sha256(&folder.join(name))? != checksum {
        return Err(format!("{url} has the wrong checksum"));
    }
    // Windows has a tar that reads ZIP files, but Git's does not and may come first on PATH.
    let system = env::var_os("SystemRoot").map(|root| PathBuf::from(root).join("System32"));
    let mut tar = command_with("tar", system.as_slice());
    capture(tar.args(["-xf", name]).current_dir(folder))?.ok().map(drop)
}

/// The checksum of a file, in hexadecimal.
fn sha256(file: &Path) -> Outcome<String> {
    let bytes =
        fs::read(file).map_err(|error| format!("cannot read {}: {error}", file.display()))?;
    Ok(Sha256::digest(bytes).iter().map(|byte| format!("{byte:02x}")).collect())
}

#[cfg(test)]
mod tests {
    use std::io::{BufRead, BufReader, Write};
    use std::net::TcpListener;
    use std::{process, thread};

    use super::*;
    use crate::tools::{TRUNK, wasm_bindgen};

    #[test]
    fn the_versions_in_use_have_a_checksum_for_each_platform() {
        for platform in
            ["linux-x86_64", "linux-aarch64", "macos-x86_64", "macos-aarch64", "windows-x86_64"]
        {
            for (name, version) in [("trunk", TRUNK), ("wasm-bindgen", &wasm_bindgen().unwrap())] {
                let (checksum, path) = archive(name, version, platform).expect("in prebuilt.txt");
                assert!(checksum.len() == 64 && path.contains(version), "{path}");
            }
        }
    }

    /// The URL of a local server that sends these bytes once.
    fn serve(body: Vec<u8>) -> String {
        let server = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}/tool.tar", server.local_addr().unwrap());
        thread::spawn(move || {
            let (mut stream, _) = server.accept().unwrap();
            BufReader::new(&stream).lines().map_while(Result::ok).find(String::is_empty);
            write!(stream, "HTTP/1.0 200 OK\r\nContent-Length: {}\r\n\r\n", body.len()).unwrap();
            stream.write_all(&body).unwrap();
        });
        url
    }

    #[test]
    fn an_archive_is_unpacked_only_if_its_checksum_is_right() {
        let folder = env::temp_dir().join(format!("dynamo-prebuilt-{}", process::id()));
        fs::create_dir_all(&folder).unwrap();
        fs::write(folder.join("tool"), "abc").unwrap();
        // The example of FIPS 180-2.
        let abc = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
        assert_eq!(sha256(&folder.join("tool")).unwrap(), abc);
        let mut tar = command("tar");
        assert!(
            capture(tar.args(["-cf", "tool.tar", "tool"]).current_dir(&folder)).unwrap().success
        );
        let (bytes, into) = (fs::read(folder.join("tool.tar")).unwrap(), folder.join("into"));

        let error = download(&serve(bytes.clone()), abc, &into).unwrap_err();
        assert!(
            error.ends_with("has the wrong checksum") && !into.join("tool").exists(),
            "{error}"
        );
        download(&serve(bytes), &sha256(&folder.join("tool.tar")).unwrap(), &into).unwrap();
        assert_eq!(fs::read_to_string(into.join("tool")).unwrap(), "abc");
        fs::remove_dir_all(folder).unwrap();
    }
}
