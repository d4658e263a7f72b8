//! ESLint and `tsc --checkJs`, for all JavaScript that `.ci/unchecked-js.txt` does not exempt.

use crate::Outcome;
use crate::shell::{self, capture, command_with, root};
use crate::tools::{self, Tool};

/// Fails with the findings of both tools.
pub fn check() -> Outcome {
    tools::ensure(&[Tool::NodePackages])?;
    let tool = |name| command_with(name, &[root().join("node_modules/.bin")]);
    let exempt = shell::read(&root().join(".ci/unchecked-js.txt"))?;
    let eslint = capture(tool("eslint").arg("--max-warnings=0"))?;
    let tsc = capture(tool("tsc").args(["--checkJs", "--pretty", "false"]))?;
    if !tsc.success && tsc.all.is_empty() {
        return Err("tsc failed without any output.".into());
    }
    let errors = without_exempt(&tsc.all, &exempt);
    if eslint.success && errors.is_empty() { Ok(()) } else { Err(eslint.all + &errors) }
}

/// Drops the errors in exempt files. `exclude` in `tsconfig.json` would not do: tsc still checks an
/// excluded file that another file imports.
fn without_exempt(output: &str, exempt: &str) -> String {
    let mut is_exempt = false;
    let kept = output.split_inclusive('\n').filter(|line| {
        // An error starts with `file(line,column)` and continues on indented lines.
        if !line.starts_with(' ') {
            let file = line.split('(').next();
            is_exempt = exempt.lines().any(|name| Some(name) == file);
        }
        !is_exempt
    });
    kept.collect()
}

#[cfg(test)]
mod tests {
    use super::without_exempt;

    #[test]
    fn only_errors_in_exempt_files_are_dropped() {
        let kept = "new/old.js(2,1): error TS2\n  detail\nerror TS3: bad configuration\n";
        let output = format!("old.js(1,1): error TS1\n  detail\n{kept}");
        assert_eq!(without_exempt(&output, "# Comment\nold.js\n"), kept);
    }
}
