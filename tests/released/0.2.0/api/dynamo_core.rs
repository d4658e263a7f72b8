//! The public items of `dynamo-core` 0.2.0, listed from its rustdoc output.

names! {
    dynamo_core: Actor BadChange BadContext BadRing Boot Call CausalContext Causality Change
        ClientId Config ContextToken CoordinatorChoice Detector Dot Duration Effect Effects Endpoint
        Engine EngineKind Fact Hash History Input Interval Key Knob Library LocalTime Mark Member
        Membership Message MessageKind MessageName Node NodeId NotFound Operation Outcome Partition
        Pending Poll Position PreferenceList Quorum Range Recovery Refusal Removal Replica RequestId
        Ring Role Shared Sibling Slot Stage Stamp Store Strategy Strictness Subject Task TaskKind
        Ticket Timer Value VectorClock Versioning Versions Zone;
    dynamo_core::clock: Actor CausalContext Causality Dot Times VectorClock;
    dynamo_core::collections: Map Set map;
    dynamo_core::config: Config CoordinatorChoice Detector;
    dynamo_core::effect: Effect Effects Fact Input Refusal Ticket Timer;
    dynamo_core::fact: ExchangeEnd Fact;
    dynamo_core::id: Boot ClientId Endpoint Key MAX_KEY_BYTES MAX_VALUE_BYTES MAX_ZONE_BYTES NodeId
        Poll RequestId Slot Store Subject Task TaskKind TooLong Value Zone;
    dynamo_core::knob: Interval Knob;
    dynamo_core::membership: BadChange Change Entry History Membership Pending Stage Stamp;
    dynamo_core::merkle: Below Difference FAN_OUT MAX_DEPTH Path Tree;
    dynamo_core::message: Compare Digest Found Get GetOutcome GetReply Hashes Hop Message
        MessageKind MessageName News NotMine Places Put PutOutcome PutReply RangeOffer Read
        ReadReply Reap ReapVote Refusal RingReply Scope Write WriteAck;
    dynamo_core::node: Node;
    dynamo_core::quorum: BadQuorum Demand NotFound Quorum Responder Standing Strictness Tally;
    dynamo_core::ring: BadRing MAX_RANGES Member Partition Position PreferenceList Range Replica
        Ring RingCopy Role Strategy;
    dynamo_core::storage: Broken Buffered Content Engine EngineKind Log Memory Operation Outcome
        Recovery Removal Slot Store;
    dynamo_core::time: Duration LocalTime;
    dynamo_core::versions: Clocks Dotted Mark Newest Sibling Siblings Version Versioning Versions;
    dynamo_core::wire: BadContext ContextToken Hash bytes bytes_within checksum hash hash_of_all
        read;
    dynamo_core::coordinator: Answer Round Rounds;
    dynamo_core::node::admission: Admission;
    dynamo_core::node::coordinator: Answer Round Rounds;
    dynamo_core::node::detector: FailureDetector;
    dynamo_core::node::get: Get GetOutcome GetReply Read ReadReply Reading;
    dynamo_core::node::gossip: Digest Gossip News;
    dynamo_core::node::handoff: Handoff;
    dynamo_core::node::library: Call Library RingReply;
    dynamo_core::node::not_mine: NotMine;
    dynamo_core::node::put: Hop Put PutOutcome PutReply Write WriteAck Writing;
    dynamo_core::node::reap: Reap ReapVote Reaping;
    dynamo_core::node::retry: Attempt;
    dynamo_core::node::sync: Compare ExchangeEnd Found Hashes MENDED_AT_ONCE PATIENCE PEER_TIMEOUT
        Places REPAIRS_AT_ONCE Scope Sync Trees;
    dynamo_core::node::transfer: RangeOffer Transfer;
    dynamo_core::node::choice: CoordinatorChoice;
    dynamo_core::node::opinion: Detector Opinions Suspect;
}

fields! {
    dynamo_core::Actor: [boot creation];
    dynamo_core::Dot: [actor counter];
    dynamo_core::Config: [replicas answer_within deadline stragglers read_repair probe_every
        hint_scan_every hint_batch exchange_every engine flush_every versions clock_pairs
        coordinator ring_poll_every detector tombstone_life foreground_target health_window
        background_slices gossip_every seeds transfer_retry];
    dynamo_core::Ticket: [0];
    dynamo_core::Boot: [node nonce];
    dynamo_core::ClientId: [0];
    dynamo_core::NodeId: [0];
    dynamo_core::Poll: [client number];
    dynamo_core::RequestId: [client operation];
    dynamo_core::Slot: [store key];
    dynamo_core::Task: [boot kind firing];
    dynamo_core::Membership: [history ring pending];
    dynamo_core::Pending: [stamp change is_agreed next moves given removals];
    dynamo_core::Stamp: [time by];
    dynamo_core::MessageName: [subject kind from to];
    dynamo_core::Member: [node weight zone];
    dynamo_core::Partition: [0];
    dynamo_core::Position: [0];
    dynamo_core::Range: [start end];
    dynamo_core::Replica: [node role];
    dynamo_core::Recovery: [records torn_bytes broken nameless];
    dynamo_core::Duration: [0];
    dynamo_core::LocalTime: [0];
    dynamo_core::Sibling: [value request];
    dynamo_core::Hash: [0];
    dynamo_core::id::TooLong: [what bytes most];
    dynamo_core::membership::Entry: [change stage];
    dynamo_core::merkle::Difference: [paths keys];
    dynamo_core::message::Get: [request key needed strictness not_found];
    dynamo_core::message::GetReply: [request key outcome];
    dynamo_core::message::NotMine: [subject slot];
    dynamo_core::message::Read: [request slot];
    dynamo_core::message::ReadReply: [request key versions];
    dynamo_core::message::Digest: [task history];
    dynamo_core::message::News: [task history];
    dynamo_core::message::Put: [request key value context needed strictness hop];
    dynamo_core::message::PutReply: [request key outcome];
    dynamo_core::message::Write: [subject slot versions];
    dynamo_core::message::WriteAck: [subject slot];
    dynamo_core::message::Reap: [task tombstone];
    dynamo_core::message::ReapVote: [task agrees];
    dynamo_core::message::RingReply: [poll ring];
    dynamo_core::message::Compare: [task scope at];
    dynamo_core::message::Hashes: [task found];
    dynamo_core::message::Scope: [epoch ring replicas];
    dynamo_core::message::RangeOffer: [task change ranges];
    dynamo_core::quorum::BadQuorum: [which given most];
    dynamo_core::quorum::Demand: [needed strictness not_found];
    dynamo_core::quorum::Responder: [node place];
    dynamo_core::ring::RingCopy: [epoch strategy members owners replicas];
    dynamo_core::storage::Broken: [0];
    dynamo_core::node::opinion::Suspect: [since];
}

methods! {
    dynamo_core::Actor: named node;
    dynamo_core::CausalContext: new covers includes insert absorb highest actors vector loose
        is_empty compare;
    dynamo_core::VectorClock: counter raise forget iter len is_empty compare;
    dynamo_core::Config: turn;
    dynamo_core::CoordinatorChoice: ALL;
    dynamo_core::Detector: ALL;
    dynamo_core::Effects: disk arm disarm note push drain;
    dynamo_core::Fact: NAMES name section field_names fields is_background is_setback;
    dynamo_core::Key: as_str;
    dynamo_core::Subject: is_task;
    dynamo_core::TaskKind: key;
    dynamo_core::Value: as_str;
    dynamo_core::Zone: as_str;
    dynamo_core::Interval: ALL name of;
    dynamo_core::Change: node word;
    dynamo_core::History: merge announce see give followers iter get len is_empty hash;
    dynamo_core::Membership: founding with n judge has_left age agreed has_rings_of participants
        everybody audience owners write_lists keeps loses new_owners takers;
    dynamo_core::Message: kind subject key again as_write is_request is_background;
    dynamo_core::MessageKind: ALL name is_background;
    dynamo_core::Library: new step;
    dynamo_core::Node: new step;
    dynamo_core::NotFound: ALL;
    dynamo_core::Quorum: USUAL new n r w;
    dynamo_core::Strictness: primaries;
    dynamo_core::Position: of;
    dynamo_core::PreferenceList: primaries has_primaries_of others;
    dynamo_core::Range: contains;
    dynamo_core::Replica: place hint;
    dynamo_core::Ring: new with_member without_member with_strategy with_replicas met_from
        preference preference_with preference_of replicas epoch fingerprint strategy members member
        partitions held_by marks_of share token range partition_of;
    dynamo_core::Strategy: judge;
    dynamo_core::Engine: new open apply is_for_buffer crash appends tear rot misplace as_found
        reopen history kind whole is_broken is_whole with_history_of slots len is_empty buffered
        log_bytes;
    dynamo_core::EngineKind: ALL;
    dynamo_core::Duration: ZERO micros millis seconds as_micros;
    dynamo_core::LocalTime: since;
    dynamo_core::Sibling: text;
    dynamo_core::Versioning: ALL;
    dynamo_core::Versions: is_empty context siblings mark dot_of write write_clock write_stamped
        merge is_deleted includes seen_by_writer truncated overrules fingerprint;
    dynamo_core::ContextToken: MAX_BYTES none is_none seal open fastest as_bytes from_bytes;
    dynamo_core::collections::Set<u8>: new len clear is_empty iter contains insert remove
        difference;
    dynamo_core::merkle::Path: ROOT child depth;
    dynamo_core::merkle::Below: len is_empty;
    dynamo_core::merkle::Tree: new root len is_empty set set_at get below difference hash_at;
    dynamo_core::quorum::Tally: new count count_nothing standing counted empty shortfall demand;
    dynamo_core::ring::RingCopy: of;
    dynamo_core::coordinator::Rounds: demand replicas first replica primaries answer standing silent
        decline answers shortfall open_places;
    dynamo_core::coordinator::Round: is_of demand replicas first replica primaries answer
        answer_nothing wait_no_longer has_answered silent declined decline standing answers
        empty_places shortfall open_places;
    dynamo_core::node::detector::FailureDetector: new seems_down;
    dynamo_core::node::retry::Attempt: put;
    dynamo_core::node::sync::Trees: of peers roots_shared_with;
}

variants! {
    dynamo_core::Causality: Equal Before After Concurrent;
    dynamo_core::CoordinatorChoice: Any First Fastest Asked;
    dynamo_core::Detector: Timeouts Phi Contrary Erratic;
    dynamo_core::Effect: Send{to,message} Disk{ticket,operation} Arm{timer,after} Disarm{timer}
        Note{0};
    dynamo_core::Input: Started{kept} Told{0} Received{from,message} Done{ticket,outcome}
        Fired{timer,chance} GossipWith{0} Turned{0};
    dynamo_core::Timer: Silence{0} Deadline{0} Stragglers{0} Handover{0} Probe{0} HintScan Flush
        Reap Exchange Gossip Transfer RingPoll Heartbeat;
    dynamo_core::Fact: Coordinates{request,key,replicas,needed,strictness} HandsOn{request,to}
        KnowsAlready{request} Refuses{request,why} QuorumMet{request,answers}
        QuorumMissed{request,answers,needed} LateAnswer{request,from}
        LeavesBehind{request,key,primary} SeemsDown{node,because} SeemsUp{node}
        StandsIn{request,fallback,missing} HintKept{owner,key} HintOffered{owner,key}
        HintDelivered{owner,key} HintForgotten{owner,key} HintGrew{owner,key}
        Conflict{request,siblings} ReadRepair{request,key,node} AsksDurably{request,node}
        BufferFlushed{entries} ClockTruncated{request,node,counter} Overruled{request}
        TombstoneStays{key,node} TombstoneReaped{key} BackgroundSlows{slices}
        BackgroundRecovers{slices} ChangeHeard{change} ChangeAgreed{change}
        ChangeInEffect{change,epoch} ChangeRefused{change,why} RangesOffered{to,ranges}
        RangesConfirmed{from,ranges} RangesGiven{keys} NotMine{subject,key} ReplicaDropped{key}
        HintRerouted{owner,key} Emptied SectorBroken{slot} TreesBuilt{keys}
        ExchangeBegun{with,ranges} KeyRepaired{key,with} ExchangeEnded{with,end,keys,hashes,bytes}
        Chooses{request,to,choice} NothingThere{request,places} OutOfReach{request,answers,needed}
        Drives{request,to} LearnsRing{from,epoch} AnswersAgain{request} PhiCrossed{node,phi,mean}
        NoRoom;
    dynamo_core::Endpoint: Node{0} Client{0};
    dynamo_core::Store: Main Hints{0};
    dynamo_core::Subject: Request{0} Task{0} Poll{0};
    dynamo_core::TaskKind: Probe{0} Handoff{owner,key} Reap{0} Gossip{0} Ranges{0} Transfer{to,key}
        Return{to,slot} Exchange{0} Repair{peer,key} Heartbeat{0};
    dynamo_core::Interval: AnswerWithin ProbeEvery HintScanEvery GossipEvery TransferRetry
        FlushEvery RingPollEvery TombstoneLife ForegroundTarget HealthWindow;
    dynamo_core::Knob: Interval{0,1} ExchangeEvery{0} Detector{0} Coordinator{0}
        BackgroundSlices{0};
    dynamo_core::BadChange: Member{0} NoMember{0} TooFewLeft{0} NoRing Same;
    dynamo_core::Change: Join{0} Leave{0} Remove{0} Strategy{0} Replicas{0};
    dynamo_core::Stage: Announced{0} Agreed{0} InEffect;
    dynamo_core::Message: Put{0} PutReply{0} Get{0} GetReply{0} Taken{0} Write{0} WriteAck{0}
        Read{0} ReadReply{0} Ping{0} Pong{0} DurableWrite{0} BufferedAck{0} ReapQuery{0} ReapVote{0}
        Reap{0} Compare{0} Hashes{0} Mend{0} NotMine{0} Gossip{0} History{0} RangeOffer{0}
        RangeConfirm{0} RingPoll{0} RingReply{0} PutAgain{0} GetAgain{0};
    dynamo_core::MessageKind: Put PutReply Get GetReply Taken Write WriteAck Read ReadReply Ping
        Pong DurableWrite BufferedAck ReapQuery ReapVote Reap Compare Hashes Mend NotMine Gossip
        History RangeOffer RangeConfirm RingPoll RingReply PutAgain GetAgain;
    dynamo_core::Refusal: TooFewReachable{reachable,needed} TooFewAnswers{answers,needed}
        BadContext{0} NoAnswer TooFewPrimaries{reachable,needed} NoRoom;
    dynamo_core::Call: Begin{0} Silent{0,1} Received{0,1} Fired{0} Turned{0};
    dynamo_core::NotFound: Counts Waits Majority;
    dynamo_core::Strictness: Sloppy Strict Primaries{0};
    dynamo_core::BadRing: Partitions{0} Nobody Weightless{0} NoMember{0} Tokens{0}
        TooFewPartitions{partitions,weights};
    dynamo_core::Role: Primary Fallback{missing};
    dynamo_core::Strategy: RandomRanges{tokens} RandomOwners{tokens,partitions}
        EqualShares{partitions};
    dynamo_core::EngineKind: Memory Buffered Log;
    dynamo_core::Operation: Update{slot,context,value,request} Merge{slot,versions} Read{key}
        Examine{key} ScanHints{after,limit} ScanAll{after,limit} Keep{history}
        Remove{slot,expected,for_good} Sync ReadSlot{slot} ScanKeys{after,limit};
    dynamo_core::Outcome: Updated{dot,versions} Rejected{0} Merged{versions,changed} Read{0}
        Examined{own,hinted} Hints{found,more} Kept Removal{0} Synced{entries}
        Damaged{slot,operation} Keys{found,tombstones,more} NoRoom;
    dynamo_core::Removal: Removed Changed Absent;
    dynamo_core::Mark: Dot{0} Clock{0} Stamp{0};
    dynamo_core::Versioning: Dotted Clocks Newest;
    dynamo_core::Versions: Dotted{0} Clocks{0} Newest{0};
    dynamo_core::BadContext: Damaged OtherKey Ahead;
    dynamo_core::fact::ExchangeEnd: Agreed Silent OtherScope;
    dynamo_core::merkle::Below: Branches{0} Keys{0};
    dynamo_core::message::GetOutcome: Found{siblings,context} Failed{0};
    dynamo_core::message::Hop: Direct HandedOn{by};
    dynamo_core::message::PutOutcome: Stored{0} Failed{0} Unknown{answers,needed};
    dynamo_core::message::Found: Below{0} OtherScope{0};
    dynamo_core::message::Places: Roots{0} Inner{0};
    dynamo_core::quorum::Standing: Waiting Met Nothing Impossible;
    dynamo_core::coordinator::Answer: Counted{0} Ignored;
    dynamo_core::node::retry::Attempt: First Again;
}

calls! {
    dynamo_core::Effects: send(_, dynamo_core::Endpoint, _);
    dynamo_core::Key: new(&str);
    dynamo_core::Value: new(&str);
    dynamo_core::Zone: new(&str);
    dynamo_core::PreferenceList: replicas(_, _, fn(dynamo_core::NodeId) -> bool);
    dynamo_core::Versions: from_dots(_, std::iter::Empty<(dynamo_core::Dot, dynamo_core::Sibling)>);
    dynamo_core::Versions: from_clocks(std::iter::Empty<(dynamo_core::Actor,
        dynamo_core::VectorClock, dynamo_core::Sibling)>);
    dynamo_core::collections::Set<u8>: retain(_, fn(&u8) -> bool);
    dynamo_core::quorum::Tally: answered(_, dynamo_core::quorum::Responder);
    dynamo_core::quorum::Tally: answered_nothing(_, dynamo_core::quorum::Responder);
    dynamo_core::coordinator::Rounds: plan(_, std::iter::Empty<dynamo_core::PreferenceList>, _,
        fn(dynamo_core::NodeId) -> bool);
    dynamo_core::coordinator::Rounds: widen(_, _, fn(dynamo_core::NodeId) -> bool);
    dynamo_core::coordinator::Rounds: substitute(_, _, fn(dynamo_core::NodeId) -> bool);
    dynamo_core::coordinator::Round: plan(_, _, fn(dynamo_core::NodeId) -> bool);
    dynamo_core::coordinator::Round: substitute(_, _, fn(dynamo_core::NodeId) -> bool);
}
