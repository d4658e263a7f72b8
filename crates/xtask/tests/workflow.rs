//! The commands of the jobs in `ci.yml` that make the site and a release. Git, tar and Node.js are
//! real, and scripts stand in for `gh` and for the build of each earlier version.
#![cfg(unix)]

use std::fs;
use std::process::Command;

use crate::install::Machine;

const WORKFLOW: &str = include_str!("../../../.github/workflows/ci.yml");

/// Runs this program, or the `dist` of an exported commit. It refuses to build the current page.
const CARGO: &str = r#"case "$*" in
  xtask*) shift; exec "$XTASK" "$@" ;;
  *"xtask -- dist") read -r version < version
    mkdir -p "dist/$version/manual"
    echo "built $version" > "dist/$version/index.html"
    : > "dist/$version/manual/.nojekyll"
    [ "$version" != "$BUILD_FAILS" ] ;;
  *) exit 1 ;;
esac"#;
/// Git for Windows has a tar that takes the `C:` of an absolute path for a host.
const TAR: &str = r#"case "$*" in *" /"*) echo "tar got an absolute path" >&2; exit 2 ;; esac
PATH=$REAL_PATH exec tar "$@""#;

/// A repository made from a source archive, without releases, and with the `dist/` of the tests.
fn first_push(name: &str) -> Machine {
    let gh = r#"[ -z "$GH_FAILS" ]"#;
    let scripts = [("cargo", CARGO), ("tar", TAR), ("gh", gh), ("trunk", "echo 0.21.14")];
    let machine = Machine::new(name, &scripts);
    let site = concat!(env!("CARGO_MANIFEST_DIR"), "/../../web/publish/site.mjs");
    fs::copy(site, machine.0.join("web/publish/site.mjs")).expect("a script");
    succeed(&machine, "git init; git config user.name a; git config user.email a@b");
    succeed(&machine, "git add web; git commit -m Import; mkdir -p dist/9.0.0");
    succeed(&machine, "echo tested | tee dist/index.html dist/playground.html");
    machine
}

/// Adds a commit for each untagged version, and returns the versions. A tag stands in for its ID.
fn add_history(machine: &Machine) -> Vec<String> {
    let mut versions = Vec::new();
    for line in succeed(machine, "cargo xtask site --list").lines() {
        let Some(skipped) = line.strip_prefix("Skipping /") else { continue };
        let (version, reason) = skipped.split_once('/').expect("a directory");
        let commit = reason.trim_end_matches('.').rsplit(' ').next().expect("a commit");
        let script = format!("echo {version} > version; git add version; git commit -m {version}");
        succeed(machine, &format!("{script}; git tag {commit}"));
        versions.push(version.to_owned());
    }
    assert!(versions.len() >= 5, "{versions:?}");
    versions
}

/// Runs a script as GitHub does, and returns whether it succeeds and what it prints.
fn bash(machine: &Machine, script: &str) -> (bool, String) {
    let mut bash = Command::new("bash");
    bash.args(["-ec", script]).current_dir(&machine.0).env_clear();
    bash.env("PATH", format!("{}/bin:{}", machine.0.display(), env!("PATH")));
    bash.env("REAL_PATH", env!("PATH")).env("XTASK", env!("CARGO_BIN_EXE_xtask"));
    bash.env("CARGO_HOME", &machine.0).env("CARGO_MANIFEST_DIR", machine.0.join("crates/xtask"));
    let output = bash.env("GITHUB_OUTPUT", "outputs").output().expect("it starts");
    let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    (output.status.success(), text)
}

fn succeed(machine: &Machine, script: &str) -> String {
    let (success, output) = bash(machine, script);
    assert!(success, "{script}\n{output}");
    output
}

/// The values of a key, such as `run`, in the steps of a job.
fn values(job: &str, key: &str) -> Vec<String> {
    let (_, rest) = WORKFLOW.split_once(&format!("\n  {job}:\n")).expect("a job");
    let mut lines = rest.lines().take_while(|line| line.starts_with("    "));
    let mut values = Vec::new();
    while let Some(line) = lines.next() {
        match line.trim_start_matches([' ', '-']).strip_prefix(&format!("{key}: ")) {
            Some("|") => {
                let block = lines.clone().take_while(|line| line.starts_with("          "));
                values.push(block.collect::<Vec<_>>().join("\n"));
            }
            Some(value) => values.push(value.to_owned()),
            None => {}
        }
    }
    values
}

fn commands(job: &str) -> String {
    values(job, "run").join("\n")
}

/// Runs the job `list-versions`, and returns its output.
fn matrix(machine: &Machine) -> String {
    succeed(machine, &commands("list-versions"));
    let outputs = succeed(machine, "cat outputs");
    outputs.trim().strip_prefix("versions=").expect("the output").to_owned()
}

/// Runs the job `build-version`, of which only the artifact remains.
fn build(machine: &Machine, version: &str) {
    let paths = values("build-version", "path");
    assert!(paths.len() == 2 && paths[0] == paths[1], "it uploads what it caches: {paths:?}");
    succeed(machine, &format!("VERSION={version}; {}", commands("build-version")));
    succeed(machine, &format!("mkdir -p artifacts; mv {}/* artifacts; rm -r target", paths[1]));
}

/// Runs the job `site` with the artifacts so far.
fn assemble(machine: &Machine) -> (bool, String) {
    let download = &values("site", "path")[1];
    succeed(machine, &format!("mkdir -p artifacts {download}; cp -R artifacts/. {download}"));
    bash(machine, &commands("site"))
}

/// What a command prints in the directory that is deployed.
fn deployed(machine: &Machine, command: &str) -> String {
    succeed(machine, &format!("cd {}; {command}", values("site", "path")[2]))
}

#[test]
#[ignore = "slow"] // It also needs Git and Node.js, which `cargo test` does not.
fn a_repository_without_the_old_commits_deploys_the_tested_page() {
    let machine = first_push("workflow-imported");
    let matrix = matrix(&machine);
    let skips_the_builds = format!("needs.list-versions.outputs.versions != '{matrix}'");
    assert_eq!(values("build-version", "if")[0], skips_the_builds);
    let (success, output) = assemble(&machine);
    assert!(success && output.contains("push the tag v9.0.0"), "{output}");
    assert_eq!(deployed(&machine, "ls; cat index.html"), "index.html\nplayground.html\ntested\n");
}

#[test]
#[ignore = "slow"] // It also needs Git and Node.js, which `cargo test` does not.
fn the_site_has_the_tested_page_and_every_version_or_is_not_deployed() {
    let machine = first_push("workflow-history");
    let versions = add_history(&machine);
    let print =
        "for (const job of JSON.parse(process.argv[1])) job.commit && console.log(job.version)";
    let listed = succeed(&machine, &format!("node -e '{print}' '{}'", matrix(&machine)));
    assert_eq!(listed.lines().collect::<Vec<_>>(), versions);

    let (last, others) = versions.split_last().expect("a version");
    for version in others {
        build(&machine, version);
    }
    let (success, output) = assemble(&machine);
    assert!(!success && output.contains(&format!("would lack /{last}/")), "{output}");

    succeed(&machine, "rm -r target");
    build(&machine, last);
    let (success, output) = assemble(&machine);
    assert!(success, "{output}");
    assert_eq!(deployed(&machine, "cat index.html"), "tested\n");
    for version in versions {
        let files = format!("cat {version}/index.html {version}/manual/.nojekyll");
        assert_eq!(deployed(&machine, &files), format!("built {version}\n"));
    }
}

#[test]
#[ignore = "slow"] // It also needs Git and Node.js, which `cargo test` does not.
fn a_job_fails_with_its_command_and_passes_nothing_on() {
    let machine = first_push("workflow-failures");
    let version = &add_history(&machine)[0];
    for (variables, job, message) in [
        ("GH_FAILS=1", "list-versions", "`gh api"),
        (
            &format!("VERSION={version} BUILD_FAILS={version}"),
            "build-version",
            "`cargo run` failed",
        ),
        ("VERSION=9.0.0", "build-version", "not built from a commit"),
    ] {
        let (success, output) = bash(&machine, &format!("export {variables}; {}", commands(job)));
        assert!(!success && output.contains(message), "{output}");
        succeed(&machine, "test ! -e outputs; test ! -e target/versions");
    }
}

/// Keeps one release in the folder `release`, which is a draft while the file `draft` exists.
const RELEASING_GH: &str = r#"[ "$2" != "$GH_FAILS" ] || exit 1
case "$*" in
  "workflow run ci.yml --ref main") echo deployed >> deployments ;;
  "release create v9.0.0 "*) mkdir release && cp files/* release ;;
  "release view v9.0.0 --json isDraft "*) [ -d release ] || exit 1
    [ -e draft ] && echo true || echo false ;;
  "release view v9.0.0 --json assets "*) ls release ;;
  "release upload v9.0.0 --clobber "*) shift 4; cp "$@" release ;;
  "release upload v9.0.0 "*) [ ! -e "release/${4#files/}" ] && cp "$4" release ;;
  "release edit v9.0.0 --draft=false") rm draft ;;
  *) exit 1 ;;
esac"#;

/// Runs the job `release` on an artifact of two files, which both contain the text `build`.
fn release(machine: &Machine, build: &str, failing_command: &str) -> (bool, String) {
    succeed(machine, &format!("mkdir -p files; echo {build} | tee files/page files/site"));
    let variables = format!("GITHUB_REF_NAME=v9.0.0 GH_FAILS={failing_command}");
    bash(machine, &format!("export {variables}\n{}", commands("release")))
}

#[test]
fn a_second_run_keeps_the_release_and_deploys() {
    let machine = Machine::new("release-twice", &[("gh", RELEASING_GH)]);
    for build in ["first", "second"] {
        let (success, output) = release(&machine, build, "");
        assert!(success, "{build}: {output}");
    }
    let result = succeed(&machine, "cat release/* deployments");
    assert_eq!(result, "first\nfirst\ndeployed\ndeployed\n");
}

#[test]
fn the_draft_of_an_interrupted_run_gets_the_new_files_and_is_published() {
    let machine = Machine::new("release-draft", &[("gh", RELEASING_GH)]);
    succeed(&machine, "mkdir release; echo old > release/page; touch draft");
    let (success, output) = release(&machine, "new", "");
    assert!(success, "{output}");
    let result = succeed(&machine, "test ! -e draft; cat release/* deployments");
    assert_eq!(result, "new\nnew\ndeployed\n");
}

#[test]
fn a_published_release_gets_only_the_files_that_it_lacks() {
    let machine = Machine::new("release-incomplete", &[("gh", RELEASING_GH)]);
    succeed(&machine, "mkdir release; echo old > release/page");
    let (success, output) = release(&machine, "new", "");
    assert!(success, "{output}");
    assert_eq!(succeed(&machine, "cat release/* deployments"), "old\nnew\ndeployed\n");
}

#[test]
fn a_release_that_fails_is_not_deployed() {
    for (before, failing_command) in [
        ("true", "create"),
        ("mkdir release", "view"),
        ("mkdir release", "upload"),
        ("mkdir release; touch draft", "upload"),
        ("mkdir release; touch draft", "edit"),
    ] {
        let machine = Machine::new("release-failures", &[("gh", RELEASING_GH)]);
        succeed(&machine, before);
        let (success, output) = release(&machine, "new", failing_command);
        assert!(!success, "{failing_command}: {output}");
        succeed(&machine, "test ! -e deployments");
    }
}
