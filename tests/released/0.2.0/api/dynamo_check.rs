//! The public items of `dynamo-check` 0.2.0, listed from its rustdoc output.

names! {
    dynamo_check: Check CheckCursor Checks Known NAMES Step Unmet findings report unmet;
    dynamo_check::check: Check CloneCheck Step;
    dynamo_check::checks: Checks NAMES;
    dynamo_check::cluster: Cluster;
    dynamo_check::known: Known;
    dynamo_check::memberships: Memberships;
    dynamo_check::oracle: Cause Change Oracle Place Puts puts_in;
    dynamo_check::quiescence: exchange_bound handoff_bound membership_bound;
    dynamo_check::severity: Conditions Exception FORGED_CONTEXT Fault Severity VERSIONS_WITHOUT_DOTS
        is_wrong_on_purpose;
    dynamo_check::checks::answers: Answers NAME;
    dynamo_check::checks::concurrency: Concurrency NAME;
    dynamo_check::checks::convergence: Convergence NAME;
    dynamo_check::checks::determinism: Determinism NAME;
    dynamo_check::checks::domination: Domination NAME;
    dynamo_check::checks::durability: Durability NAME;
    dynamo_check::checks::hints: Hints NAME;
    dynamo_check::checks::identity: Identity NAME;
    dynamo_check::checks::liveness: Liveness NAME;
    dynamo_check::checks::membership: MembershipCheck NAME;
    dynamo_check::checks::merkle: Merkle NAME;
    dynamo_check::checks::metadata: Metadata NAME;
    dynamo_check::checks::overlap: NAME Overlap;
    dynamo_check::checks::provenance: NAME Provenance;
    dynamo_check::checks::quorum: NAME Quorum;
    dynamo_check::checks::register: NAME Register;
    dynamo_check::checks::repair: NAME Repair;
    dynamo_check::checks::resurrection: NAME Resurrection;
    dynamo_check::checks::ring: NAME RingCheck;
    dynamo_check::checks::sessions: NAME Sessions;
    dynamo_check::checks::storage: NAME Storage;
}

fields! {
    dynamo_check::Step: [id record known];
    dynamo_check::Known: [oracle cluster conditions most_replicas changes new_membership];
    dynamo_check::cluster::Cluster: [memberships];
    dynamo_check::oracle::Change: [place key offered held cause dropped];
    dynamo_check::oracle::Oracle: [puts];
}

methods! {
    dynamo_check::Step: breach report count severity;
    dynamo_check::Checks: all<dynamo_core::Node> one<dynamo_core::Node> of see findings is_violated;
    dynamo_check::CheckCursor: new findings approach;
    dynamo_check::Known: new see disk_fault;
    dynamo_check::cluster::Cluster: new see is_down up unsettled is_healthy last_command
        last_disturbance quiet_since stable_since handoff_bound exchange_bound membership_bound
        not_yet_due replicas_not_yet_due;
    dynamo_check::memberships::Memberships: new see of newest owners owners_by_themselves up
        unsettled;
    dynamo_check::oracle::Puts: keys of_key key_of acknowledged was_stored is_covered missing_from
        has_erased is_erased is_dot_erased has_two_dots had_seen;
    dynamo_check::oracle::Oracle: see ignored operation key_of_get writer_of keys places at puts_at
        live nodes_with;
    dynamo_check::severity::Exception: counted excused;
    dynamo_check::severity::Conditions: new see tombstone_life severity;
    dynamo_check::checks::convergence::Convergence: new;
    dynamo_check::checks::determinism::Determinism: new;
    dynamo_check::checks::domination::Domination: new;
    dynamo_check::checks::merkle::Merkle: new;
    dynamo_check::checks::metadata::Metadata: new;
    dynamo_check::checks::ring::RingCheck: new;
}

variants! {
    dynamo_check::Unmet: NoSuchCheck{0} Found{0,1};
    dynamo_check::oracle::Cause: Write Removal Erasure Fault{0};
    dynamo_check::severity::Severity: Violated Counted Excused;
    dynamo_check::severity::Fault: Disk{0} OldWrite ForgedContext ForgottenRefusal;
}
