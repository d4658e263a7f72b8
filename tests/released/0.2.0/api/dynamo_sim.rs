//! The public items of `dynamo-sim` 0.2.0, listed from its rustdoc output.

names! {
    dynamo_sim: Actor Bookmark Branch BranchError Command Condition Cursor EventId Finding Latency
        Moment ParseError PickName Place Progress Record Recorder Run Saved Script Seed Settled
        Setup Status Time Trace TraceEvent Tree View Wait World;
    dynamo_sim::chance: Chance Seed;
    dynamo_sim::latency: FORMS Latency Model;
    dynamo_sim::links: Cuts Links;
    dynamo_sim::machine: Clock Drift MAX_DRIFT MAX_SKEW MAX_SLOWNESS MachineFault MachineState
        is_data;
    dynamo_sim::rate: Rate;
    dynamo_sim::settings: Settings;
    dynamo_sim::time: Moment Time duration millis;
    dynamo_sim::explain: MAX_STEPS Question Role Step explain;
    dynamo_sim::history: Bookmark Branch BranchError Cursor PickName Place Run Saved Tree;
    dynamo_sim::script: COMMANDS Command CommandSpec ContextChoice Cut Driven Expectation FIELDS
        Field LatencyRule Line LinkCommand MAX_CLIENTS MAX_COMMANDS MAX_LAB_NODES MAX_NODES
        MAX_TEXT_BYTES MAX_TIME MAX_WEIGHT MAX_WORKLOAD MessageFault MessageRef OperationCommand
        OperationKind ParseError Pattern Rate Script Setting Setup Trigger Workload decode nearest;
    dynamo_sim::swarm: FaultKind PutMix script script_with;
    dynamo_sim::trace: Access Condition DiskFault Doubt Ended EventId Finding KEPT_BYTES Loss Record
        Recorder Refused Settled Started Status Trace TraceEvent Wait;
    dynamo_sim::view: ByRequest ClientView DiffBelow Flight LATELY LostFlight NodeView RangeDiff
        RequestView Settings TreeDiff TreeView View;
    dynamo_sim::world: Actor MAX_RECORDS Progress World;
    dynamo_sim::link: BadLink Link MAX_CHARACTERS TooLong;
    dynamo_sim::recorded: Difference Recorded;
    dynamo_sim::timeline: Cursor MAX_BYTES Run;
    dynamo_sim::idle: idle;
    dynamo_sim::shiviz: shiviz;
    dynamo_sim::tally: Counter Tallies differs_since;
    dynamo_sim::transcript: DotNames RULE Row RowFilter millis refused row rows transcript;
    dynamo_sim::until: CRASHED Condition ENDED ENDED_FAILED ENDED_OK ENDED_UNKNOWN HINT_LOST
        MESSAGE_LOST STARTED name names;
    dynamo_sim::disk: Asked Disk DiskFault Tear;
    dynamo_sim::network: Delivery Links Network;
    dynamo_sim::history::link: BadLink Link MAX_CHARACTERS TooLong;
    dynamo_sim::history::recorded: Difference Recorded;
    dynamo_sim::history::run: Cursor MAX_BYTES Run;
    dynamo_sim::trace::idle: idle;
    dynamo_sim::trace::shiviz: shiviz;
    dynamo_sim::trace::tally: Counter Tallies differs_since;
    dynamo_sim::trace::transcript: DotNames RULE Row RowFilter millis refused row rows transcript;
    dynamo_sim::trace::until: CRASHED Condition ENDED ENDED_FAILED ENDED_OK ENDED_UNKNOWN HINT_LOST
        MESSAGE_LOST STARTED name names;
    dynamo_sim::world::clients: Clients Held MAX_PUTS_PER_KEY OpenOperation Seen;
    dynamo_sim::world::disk: Asked Disk DiskFault Tear;
    dynamo_sim::world::event_queue: EventQueue Handle;
    dynamo_sim::world::network: Delivery Links Network;
}

fields! {
    dynamo_sim::Seed: [0];
    dynamo_sim::Bookmark: [moment key pick eyes];
    dynamo_sim::Branch: [name parent lines];
    dynamo_sim::Saved: [tree shown bookmark recorded];
    dynamo_sim::Latency: [body tail];
    dynamo_sim::ParseError: [line column found expected meant];
    dynamo_sim::Script: [about setup lines until expect closing];
    dynamo_sim::Setup: [nodes quorum strictness not_found driven seed strategy tokens partitions
        weights zones latency zone_latency zone_delay latencies loss copies disk_write disk_read
        buffer_write client_timeout retries config];
    dynamo_sim::Moment: [time after];
    dynamo_sim::Time: [0];
    dynamo_sim::Condition: [name node];
    dynamo_sim::EventId: [0];
    dynamo_sim::Finding: [check status guilty request missed_by change key node settled];
    dynamo_sim::Record: [moment cause event];
    dynamo_sim::Settled: [took bound];
    dynamo_sim::View: [moment ring age founding engine settings nodes clients flights losses
        requests under_way ends links minted dot_events];
    dynamo_sim::links::Links: [cuts clogs];
    dynamo_sim::machine::Drift: [ahead gains];
    dynamo_sim::machine::MachineState: [paused slow clock full backed_up reuses];
    dynamo_sim::settings::Settings: [quorum strictness not_found latency zone_latency loss copies
        late corruption checksums capacity client_timeout retries config];
    dynamo_sim::explain::Step: [id role messages];
    dynamo_sim::script::LinkCommand: [from to latency loss copies];
    dynamo_sim::script::MessageRef: [kind request from to];
    dynamo_sim::script::OperationCommand: [request kind key via needed strictness];
    dynamo_sim::script::CommandSpec: [name args menu help section];
    dynamo_sim::script::LatencyRule: [kind link latency];
    dynamo_sim::script::Field: [name show read always];
    dynamo_sim::script::Workload: [clients rate reads keys skew length];
    dynamo_sim::script::Line: [comments trigger command];
    dynamo_sim::script::Pattern: [fact fields after];
    dynamo_sim::script::Expectation: [check status];
    dynamo_sim::swarm::PutMix: [without_context deletes];
    dynamo_sim::trace::Started: [request key access via needed strictness patience];
    dynamo_sim::view::RangeDiff: [partition keys bytes root];
    dynamo_sim::view::TreeDiff: [path hashes below];
    dynamo_sim::view::TreeView: [partition root keys peers];
    dynamo_sim::view::NodeView: [process boots disk disk_queue suspects timers named_peer unflushed
        records recovered exchange slices membership machine];
    dynamo_sim::view::ClientView: [held answers ring];
    dynamo_sim::view::Flight: [name message sent due copy_of];
    dynamo_sim::view::LostFlight: [id flight at why];
    dynamo_sim::view::RequestView: [started event at attempts coordinator replicas answered dot
        ended];
    dynamo_sim::link::Link: [script bookmark recorded];
    dynamo_sim::link::TooLong: [characters];
    dynamo_sim::recorded::Recorded: [version events marks];
    dynamo_sim::recorded::Difference: [version same_until];
    dynamo_sim::transcript::Row: [id moment who what note];
    dynamo_sim::disk::Asked: [event ticket operation begins due];
    dynamo_sim::network::Delivery: [due loss flip];
    dynamo_sim::network::Network: [links];
    dynamo_sim::world::clients::Held: [token seen];
    dynamo_sim::world::clients::OpenOperation: [started timeout message asked attempt attempts
        wait];
}

methods! {
    dynamo_sim::Seed: draw<u8>;
    dynamo_sim::Branch: at last;
    dynamo_sim::Cursor: seek view;
    dynamo_sim::PickName: new as_str;
    dynamo_sim::Run: new begin extend_to approach tidy with_act act script trace known_until is_full
        cursor view_at next_moment previous_moment;
    dynamo_sim::Saved: script;
    dynamo_sim::Tree: new begin trunk branches branch script apart act fork drop_branch rename named
        places;
    dynamo_sim::Latency: constant slowest sample;
    dynamo_sim::Command: request is_told_by_its_effects;
    dynamo_sim::ParseError: suggestion;
    dynamo_sim::Script: new title horizon next_operation without_comments insert;
    dynamo_sim::Setup: contradiction shortest_tombstone_life slowest_disk placement members zone
        ring latency_of delay_of slowest with_nodes;
    dynamo_sim::Moment: at end_of;
    dynamo_sim::Time: ZERO as_micros since;
    dynamo_sim::Condition: first;
    dynamo_sim::Finding: plain;
    dynamo_sim::Status: name;
    dynamo_sim::Trace: iter iter_from get message operation len is_empty weight tidy count_until
        count_before bytes hash prefix records;
    dynamo_sim::TraceEvent: counts;
    dynamo_sim::View: apply compare_trees trees new weight primaries membership newest;
    dynamo_sim::World: new with_actors ring lift_limits moment insert_line weight run_until step;
    dynamo_sim::chance::Chance: bits next aside below fraction;
    dynamo_sim::links::Cuts: holds_back iter is_empty;
    dynamo_sim::links::Links: apply rule are_well;
    dynamo_sim::machine::MachineFault: name;
    dynamo_sim::machine::Clock: local is_right drift;
    dynamo_sim::machine::MachineState: apply crash start has is_well;
    dynamo_sim::rate::Rate: NEVER hits share parse;
    dynamo_sim::settings::Settings: of over all loses_nothing apply change;
    dynamo_sim::script::LinkCommand: usual;
    dynamo_sim::script::LatencyRule: fits nodes;
    dynamo_sim::script::Driven: ALL;
    dynamo_sim::script::Pattern: matches unknown_field;
    dynamo_sim::swarm::FaultKind: ALL;
    dynamo_sim::trace::DiskFault: brings_back;
    dynamo_sim::view::ByRequest<u8>: len is_empty get get_mut insert last_of iter keys values;
    dynamo_sim::view::TreeDiff: is_equal;
    dynamo_sim::view::NodeView: is_up replica hints;
    dynamo_sim::link::Link: fragment read of;
    dynamo_sim::recorded::Recorded: of difference;
    dynamo_sim::tally::Counter: ALL;
    dynamo_sim::tally::Tallies: read_on at;
    dynamo_sim::transcript::DotNames: learn see actor dot mark versions context;
    dynamo_sim::transcript::RowFilter: has;
    dynamo_sim::disk::Disk: open history weight crash is_appending snapshot is_backed_up restore
        wipe rot misplace is_whole enqueue complete;
    dynamo_sim::network::Delivery: at lost;
    dynamo_sim::network::Network: fault_next decide;
    dynamo_sim::world::clients::Clients: admit next_number weight open attempt may_retry open_of
        hear give_up replaces;
    dynamo_sim::world::event_queue::EventQueue<u8>: schedule weight cancel next_time pop;
}

variants! {
    dynamo_sim::BranchError: TooMany TooManyActs Name;
    dynamo_sim::Place: Trunk Branch{0};
    dynamo_sim::Command: Operation{0} Crash{0} Restart{0} Cut{0} Heal Set{0} Message{0,1} Wipe{0}
        Rot{0,1} Misplace{0,1,2} Tear{0,1} CrashZone{0} RestartZone{0} Membership{change,via}
        Machine{0,1} Clog{0} HealLinks{0} Link{0} Workload{0} Gossip{0,1};
    dynamo_sim::Status: Holds NotYetDue{0} Counted{0} Excused Violated;
    dynamo_sim::TraceEvent: CommandApplied{line,command} CommandRefused{line,command,why}
        NodeStarted{boot} NodeCrashed{node} OperationStarted{0} OperationEnded{request,ended}
        MessageSent{name,message,due} MessageCopied{original,due} MessageArrived{sent}
        MessageLost{sent,why} MessageDelayed{sent,due} DiskAsked{node,ticket,operation,due}
        DiskCompleted{asked,node,outcome} DiskAnswered{completed,node} TimerArmed{node,timer,due}
        TimerDisarmed{node,timer} TimerFired{node,timer} Noted{node,fact}
        DiskChanged{node,fault,slots} OperationRetried{request,attempt,via}
        ClientTimerFired{client,timer} ClientNoted{client,fact} DiskRecovered{node,found}
        MessageAltered{sent,message};
    dynamo_sim::Wait: Mending Quiet{0};
    dynamo_sim::Progress: Stepped Reached Full;
    dynamo_sim::latency::Model: Constant{0} Uniform{0,1} Lognormal{median,p99} Exponential{0}
        Pareto{least,shape};
    dynamo_sim::machine::MachineFault: Pause Resume Slow{0} Clock{0} Fill Free Snapshot Restore
        Reuse;
    dynamo_sim::explain::Role: Cause Answered Missed{by} Unseen{others} UnderWay Outcome;
    dynamo_sim::explain::Question: Event{0} Replica{node,key,at};
    dynamo_sim::script::ContextChoice: Held None Of{0} Forged;
    dynamo_sim::script::Cut: Groups{0} OneWay{0,1} Zones{0};
    dynamo_sim::script::MessageFault: Lose Delay{0} Copy{0} Deliver;
    dynamo_sim::script::OperationKind: Get{not_found} Put{value,context};
    dynamo_sim::script::Setting: R{0} W{0} Mode{0} Latency{0} Loss{0} Copies{0} Late{0}
        Corruption{0} Checksums{0} Capacity{0} ZoneLatency{0} NotFound{0} ClientTimeout{0}
        Retries{0} Knob{0};
    dynamo_sim::script::Driven: Server Client;
    dynamo_sim::script::Trigger: At{0} When{0};
    dynamo_sim::swarm::FaultKind: Crashes Links Messages Machines Disks;
    dynamo_sim::trace::Access: Get{not_found} Put{value,context,replaces};
    dynamo_sim::trace::DiskFault: BufferLost Finished Wiped Rotten Restored Outdated;
    dynamo_sim::trace::Doubt: TooFewAcks{answers,needed} NoAnswer;
    dynamo_sim::trace::Ended: Stored Found{siblings} Failed{0} Unknown{0};
    dynamo_sim::trace::Loss: Dropped Taken Cut ReceiverDown Corrupt Overflow;
    dynamo_sim::trace::Refused: NoSuchNode{0} AlreadyDown{0} AlreadyUp{0} OutsideN{given,n}
        InTwoGroups{0} NoContext{0} NumberTaken{0} NothingSeen TooManyPuts OnlyEngine{0}
        NothingStored{0} NothingUnderWay{0} NoSuchZone{0} Membership{0} AlreadySo{0} NoBackup{0};
    dynamo_sim::view::DiffBelow: Equal Children{0} Keys{0};
    dynamo_sim::link::BadLink: TooLong{0} Version{0} Damaged TooLarge Script{0} Part{0};
    dynamo_sim::tally::Counter: Ok Failed Unknown Stale Siblings HintsKept HintsHome HintsLost
        ReadRepairs KeysMended Suspicions Messages Lost Bytes;
    dynamo_sim::disk::Tear: ByChance{0} Bytes{0};
}

calls! {
    dynamo_sim::Trace: show(_, _, _, fn(dynamo_sim::EventId, &dynamo_sim::Record));
    dynamo_sim::view::ByRequest<u8>: retain(_, fn(&u8) -> bool);
    dynamo_sim::disk::Disk: span(_, _, _, _, _, fn() -> dynamo_sim::chance::Chance);
}
