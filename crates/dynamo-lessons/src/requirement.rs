//! The `dynamo-require` block: requirements that narrow a goal to what its text asks for, and the
//! feedback on an attempt that misses one. `docs/lessons.md` defines the lines.

use dynamo_core::NodeId;
use dynamo_sim::{Setup, Time};

use crate::results::{MISSING_ACTION, Span, Wanted};
use crate::syntax::{moment, node_named, problem};
use crate::{Problem, Target};

const EXPECTED: &str = "expected a requirement, optionally after `not`: `result KIND`, \
    `action WORDS`, `request WORDS`, `returns WORDS`, `contains TEXT`, `lacks TEXT`, \
    `equals TEXT`, `lists WORD`, `omits WORD`, `siblings COUNT`, `survives TEXT`, \
    `within TIME`, `failed`, `down NODE`, `down COUNT`, `slow NODE FACTOR`, \
    `weight NODE WEIGHT` or `stores NODE KEY`; or `else TEXT`, `missing TEXT` or `or EVENT`";

/// The lines of all `dynamo-require` blocks of a step.
#[derive(Default)]
pub(crate) struct Rules<'a> {
    pub requirements: Vec<Requirement<'a>>,
    /// Targets that count like the goal's own.
    pub alternatives: Vec<Target>,
    /// The feedback while none of the events has occurred.
    pub missing: Option<&'a str>,
}

pub(crate) struct Requirement<'a> {
    pub condition: Condition<'a>,
    pub is_negated: bool,
    /// What follows the keyword.
    argument: &'a str,
    message: Option<&'a str>,
}

pub(crate) enum Condition<'a> {
    Result(Wanted),
    Action(&'a str),
    Request(&'a str),
    Returns(&'a str),
    Value { text: &'a str, test: fn(&str, &str) -> bool, is_present: bool },
    Siblings(usize),
    Survives(&'a str),
    Within(Time),
    Failed,
    Down(NodeId),
    DownAtLeast(usize),
    Slow(NodeId, u16),
    Weight(NodeId, u32),
    Stores(NodeId, &'a str),
}

impl<'a> Rules<'a> {
    /// Adds a block whose opening fence is on line `fence`.
    pub(crate) fn read(
        &mut self,
        fence: usize,
        code: &'a str,
        setup: &Setup,
    ) -> Result<(), Problem> {
        for (text, line) in code.lines().zip(fence + 1..) {
            let (word, rest) = first_word(text);
            match word.to_ascii_lowercase().as_str() {
                "" => {}
                "missing" if !rest.is_empty() => self.missing = Some(rest),
                "else" if !rest.is_empty() => {
                    if self.requirements.last().is_none_or(|it| it.message.is_some()) {
                        return Err(problem(line, "expected a requirement above `else`"));
                    }
                    for requirement in &mut self.requirements {
                        requirement.message.get_or_insert(rest);
                    }
                }
                "or" => {
                    let target = Target::parse_in(rest, setup).map_err(|why| problem(line, why))?;
                    self.alternatives.push(target);
                }
                word => {
                    let is_negated = word == "not";
                    let (keyword, argument) = first_word(if is_negated { rest } else { text });
                    let condition = match keyword.eq_ignore_ascii_case("result") {
                        true => Wanted::parse(argument, setup).map(Condition::Result),
                        false => condition(keyword, argument, setup).ok_or_else(|| EXPECTED.into()),
                    };
                    let condition = condition.map_err(|why| problem(line, why))?;
                    let requirement =
                        Requirement { condition, is_negated, argument, message: None };
                    self.requirements.push(requirement);
                }
            }
        }
        Ok(())
    }

    /// The feedback on an unmet requirement. A missing outcome says more than a missing command, so
    /// it comes first.
    pub(crate) fn feedback(&self, unmet: &Requirement, span: &Span, audience: Audience) -> String {
        let is_command = unmet.message.is_none() && unmet.result().is_some_and(Wanted::is_command);
        let is_missing = |it: &Wanted| is_command && !it.is_command() && !span.has(it);
        let outcome = self.requirements.iter().find(|it| it.result().is_some_and(is_missing));
        let requirement = outcome.unwrap_or(unmet);
        if let Some(message) = requirement.message {
            return message.into();
        }
        match audience {
            Audience::Student if let Some(text) = requirement.shortfall(span) => text.into(),
            Audience::Student | Audience::Author => requirement.demand(span),
        }
    }
}

/// Who reads the feedback.
#[derive(Clone, Copy)]
pub(crate) enum Audience {
    /// Learns what is not yet so. What to do is the solution, which only a tip gives away.
    Student,
    /// Learns what the requirement demands.
    Author,
}

impl Requirement<'_> {
    /// Whether it stays unmet once it is, whatever the student does next.
    pub(crate) fn is_final(&self) -> bool {
        self.is_negated
            && match &self.condition {
                Condition::Action(_) => true,
                Condition::Result(wanted) => !wanted.can_end(),
                _ => false,
            }
    }

    /// The result that it asks for.
    fn result(&self) -> Option<&Wanted> {
        match &self.condition {
            Condition::Result(wanted) if !self.is_negated => Some(wanted),
            _ => None,
        }
    }

    /// What is not yet so, if the requirement's own words are a part of the solution. The words of an
    /// outcome or of a prohibition are not.
    fn shortfall(&self, span: &Span) -> Option<&'static str> {
        if self.is_negated {
            return None;
        }
        Some(match &self.condition {
            Condition::Result(wanted) if wanted.is_command() => span.command_shortfall(wanted),
            Condition::Result(_) | Condition::Failed | Condition::Within(_) => return None,
            Condition::Siblings(_) => "The get has returned too few siblings.",
            Condition::Action(_) => MISSING_ACTION,
            Condition::Request(_) => "The last request is not the one that the task asks for.",
            Condition::Returns(_) => "The get has not returned the version that the task asks for.",
            Condition::Value { .. } => "The value is not the one that the task asks for.",
            Condition::Survives(_) | Condition::Stores(..) => {
                "The nodes do not store what the task asks for."
            }
            Condition::Down(_)
            | Condition::DownAtLeast(_)
            | Condition::Slow(..)
            | Condition::Weight(..) => "The nodes are not in the state that the task asks for.",
        })
    }

    /// What the requirement demands, in Markdown.
    fn demand(&self, span: &Span) -> String {
        let (subject, predicate) = match self.condition {
            Condition::Result(ref wanted) => return span.feedback(wanted, self.is_negated),
            Condition::Action(_) => ("Your actions", "include `{}`"),
            Condition::Request(_) => ("The final request", "match `{}`"),
            Condition::Returns(_) => ("The get", "return a value from `{}`"),
            Condition::Value { is_present: true, .. } => ("A value", "contain “{}”"),
            Condition::Value { is_present: false, .. } => ("A value", "lack “{}”"),
            Condition::Siblings(_) => ("The get", "return {} or more siblings"),
            Condition::Survives(_) => ("A node", "store “{}”"),
            Condition::Within(_) => ("The request", "finish within {}"),
            Condition::Failed => ("The request", "fail"),
            Condition::Down(_) => ("Node `{}`", "be down"),
            Condition::DownAtLeast(_) => ("{} or more nodes", "be down"),
            Condition::Slow(..) => ("The node", "match `slow {}`"),
            Condition::Weight(..) => ("The node", "match `weight {}`"),
            Condition::Stores(..) => ("The node", "match `stores {}`"),
        };
        let must = if self.is_negated { "must not" } else { "must" };
        format!("{subject} {must} {predicate}.").replace("{}", self.argument)
    }
}

fn first_word(text: &str) -> (&str, &str) {
    let (word, rest) = text.trim().split_once(' ').unwrap_or((text.trim(), ""));
    (word, rest.trim())
}

fn condition<'a>(keyword: &str, text: &'a str, setup: &Setup) -> Option<Condition<'a>> {
    let value = |test, is_present| Condition::Value { text, test, is_present };
    let (name, rest) = first_word(text);
    Some(match keyword.to_ascii_lowercase().as_str() {
        "failed" if text.is_empty() => Condition::Failed,
        _ if text.is_empty() => return None,
        "action" => Condition::Action(text),
        "request" => Condition::Request(text),
        "returns" => Condition::Returns(text),
        "contains" => value(contains, true),
        "lacks" => value(contains, false),
        "equals" => value(equals, true),
        "lists" if rest.is_empty() => value(lists, true),
        "omits" if rest.is_empty() => value(lists, false),
        "siblings" => Condition::Siblings(text.parse().ok()?),
        "survives" => Condition::Survives(text),
        "within" => Condition::Within(moment(0, text).ok()?.time),
        "down" => match text.parse() {
            Ok(count) => Condition::DownAtLeast(count),
            Err(_) => Condition::Down(node_named(text, setup)?),
        },
        "slow" => Condition::Slow(node_named(name, setup)?, rest.parse().ok()?),
        "weight" => Condition::Weight(node_named(name, setup)?, rest.parse().ok()?),
        "stores" if !rest.is_empty() => Condition::Stores(node_named(name, setup)?, rest),
        _ => return None,
    })
}

pub(crate) fn contains(value: &str, text: &str) -> bool {
    value.to_lowercase().contains(&text.to_lowercase())
}

fn equals(value: &str, text: &str) -> bool {
    value.trim().to_lowercase() == text.to_lowercase()
}

/// Whether a shopping list has an item: "milk and bread" has bread, and "no bread" does not.
fn lists(value: &str, item: &str) -> bool {
    let (value, item) = (value.to_lowercase(), item.to_lowercase());
    let mut previous = "";
    value.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty()).any(|word| {
        let is_denied = matches!(std::mem::replace(&mut previous, word), "no" | "not" | "without");
        !is_denied && (word == item || word.strip_suffix('s') == Some(&item))
    })
}
