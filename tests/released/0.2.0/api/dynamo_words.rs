//! The public items of `dynamo-words` 0.2.0, listed from its rustdoc output.

names! {
    dynamo_words: famous;
    dynamo_words::common: AND CLOSE DELETED DOWN KEY NOBODY NONE NOTHING UP;
    dynamo_words::number: ONE_WORLD THOUSANDS;
    dynamo_words::fate: CORRUPT CUT DROPPED OVERFLOW RECEIVER_DOWN TAKEN;
    dynamo_words::finding: READING;
    dynamo_words::check: ANSWERS ANSWERS_ABOUT CONCURRENCY CONCURRENCY_ABOUT CONVERGENCE
        CONVERGENCE_ABOUT DETERMINISM DETERMINISM_ABOUT DOMINATION DOMINATION_ABOUT DURABILITY
        DURABILITY_ABOUT HINTS HINTS_ABOUT IDENTITY IDENTITY_ABOUT LIVENESS LIVENESS_ABOUT
        MEMBERSHIP MEMBERSHIP_ABOUT MERKLE MERKLE_ABOUT METADATA METADATA_ABOUT OVERLAP
        OVERLAP_ABOUT PROVENANCE PROVENANCE_ABOUT QUORUM QUORUM_ABOUT REGISTER REGISTER_ABOUT REPAIR
        REPAIR_ABOUT RESURRECTION RESURRECTION_ABOUT RING RING_ABOUT SESSIONS SESSIONS_ABOUT STORAGE
        STORAGE_ABOUT;
    dynamo_words::status: COUNTED COUNTED_ABOUT EXCUSED EXCUSED_ABOUT NOT_YET_DUE NOT_YET_DUE_ABOUT
        OK_HOLDS OK_HOLDS_ABOUT VIOLATED VIOLATED_ABOUT;
    dynamo_words::difference: AS_USUAL DELETED GOING_ON LINKS NOT_BEGUN NOT_THERE OWN_RULES SETTING;
    dynamo_words::tally: BYTES BYTES_ABOUT FAILED FAILED_ABOUT HINTS_HOME HINTS_HOME_ABOUT
        HINTS_KEPT HINTS_KEPT_ABOUT HINTS_LOST HINTS_LOST_ABOUT KEYS_MENDED KEYS_MENDED_ABOUT LOST
        LOST_ABOUT MESSAGES MESSAGES_ABOUT OK OK_ABOUT READ_REPAIRS READ_REPAIRS_ABOUT SIBLINGS
        SIBLINGS_ABOUT STALE STALE_ABOUT SUSPICIONS SUSPICIONS_ABOUT UNKNOWN UNKNOWN_ABOUT;
    dynamo_words::top: ABOUT RUNS SHARE TOOLS UNDO;
    dynamo_words::play: ANSWER CLIENT DELETE GET MERGE MORE PUT VALUE WAITING WRITE_AND_READ;
    dynamo_words::next: HOME WAIT;
    dynamo_words::watch: SEEN;
    dynamo_words::tool: BACK BRANCHES CHANGE CHECKS COMPARE DIAGRAM FAULTS HELP LOAD LOG LOOK NEW
        NODES OPEN RUN RUNS SAVE SEARCH SETTINGS TEXT TIME VERSIONS;
    dynamo_words::lesson: AIMS ANSWER BACK DONE DONE_TITLE FORGET FREE GO_ON HINT LESSONS NEXT
        PREDICT QUESTIONS REACHED RIGHT SEE SHOW SKIP WRONG;
    dynamo_words::paper: ANSWERS HANDOUT LINK PACKAGE PLAY PRINT TEACHERS TEACHERS_ABOUT;
    dynamo_words::glossary: GLOSSARY;
    dynamo_words::experiment: AXIS;
    dynamo_words::lab: ABOUT AT_ONCE BALANCE BAND CHART COMBINATION COORDINATORS DONE DRAW
        DRAW_BALANCE DRAW_GETS DRAW_HINTS DRAW_LOST DRAW_PUTS DRAW_SPREAD DRAW_STALE FRESH
        GETS_FAILED GETS_P999 GETS_TOOK GO_ON HINTS_HOME LAST_WRITE LATENCIES LINE LOST MODEL MORE
        NAME NEWS_KNOWN NO_FAULTS NUMBERS OURS_THEIRS PAUSED POINT PROGRESS PUBLISHED PUTS_FAILED
        PUTS_P999 PUTS_TOOK QUESTION REPLICAS_EQUAL SINCE_WRITE STALE START STOP STRATEGIES THIS_RUN
        TIME VARY VARY_HINT;
    dynamo_words::log: EARLIER EMPTY LATER ROWS;
    dynamo_words::nodes: CAPTION HOLDS KEEPS_FOR NODE PROCESS SUSPECTS TABLE;
    dynamo_words::node_card: ASKS_ABOUT_TOMBSTONES ASKS_FOR_THE_RING BELIEVES_IN BREAK BY_CHANCE
        CHANGES_OF_THE_MEMBERS COMPARES_TREES GOES_ON_GIVING_RANGES HINTS_IT_KEEPS IN_EFFECT
        ITS_STORAGE JUDGES_SILENCE KEEP_WHAT_IT_KNOWS LOOK_THROUGH_ALL LOOK_THROUGH_ITS_KEYS
        LOOK_THROUGH_THE_HINTS MACHINE MEMBERSHIP MEMORY_WRITTEN_THROUGH NEXT_PEER NOBODY NONE
        NOTHING NOTHING_STORED NOT_USUAL OWNS STARTED STORAGE STORE_THE_WRITE_BUFFER UNSAVED WEIGHT
        WHAT_IT_WAITS_FOR WHOM_IT_BELIEVES_DOWN ZONE;
    dynamo_words::message_card: ARRIVED A_COPY CAUSE COPY DELAY DELIVER FATE FROM_TO ITS_OWN_TIMER
        LOSE NOT_SENT ON_BEHALF_OF SAYS SENT UNKNOWN;
    dynamo_words::operation_card: ANSWERED ASKED ATTEMPTS BEGAN CLIENT IN_PLACE_OF NOBODY_ASKED
        NOBODY_YET NOT_BEGUN NOT_FOUND_COUNTS NOT_FOUND_MAJORITY NOT_FOUND_WAITS NO_ANSWER
        NO_CONTEXT REPLICAS VALUE;
    dynamo_words::key_card: CAN_STAND_IN FOCUS IN_FOCUS NEVER_WRITTEN PARTITION POSITION
        PREFERENCE_LIST PRIMARY PUTS;
    dynamo_words::client_card: CONTEXTS LIBRARY NO_CONTEXTS SAW_NOTHING;
    dynamo_words::graph: BUFFERED CONFLICT DOWN GO NEWER NOBODY_HOLDS TITLE TOMBSTONE;
    dynamo_words::trees: AGREED ALL_EQUAL BESIDE BYTES_SENT DIFFERS ENDED_OTHER_RING ENDED_SILENT
        HASHES_SENT KEYS_REPAIRED LAST_EXCHANGE NOTHING_DIFFERS NO_EXCHANGE NO_TREES OFFERS ROOT
        SENDS_BACK TITLE;
    dynamo_words::meter: BYTES COST LONGEST_WAIT MESSAGES NONE_TOOK ONE_MS OVER OVER_TARGET SORT
        TITLE TOOK WAITS WITHIN;
    dynamo_words::stage: IS_CUT VERSIONS;
    dynamo_words::ring: COMPARES_TREES DOWN GOSSIPS LOOKS_THROUGH_ITS_HINTS ONLY_IN_ITS_WRITE_BUFFER
        STORES_ITS_WRITE_BUFFER SUSPECTED;
    dynamo_words::cut: HEAL THE_OTHERS_REACH_ALL;
    dynamo_words::machine: BACKUP CLONED DISK_FULL HAS_BACKUP IS_CLONED ITS_DISK_IS_FULL
        ITS_PROCESS_STANDS_STILL PAUSED;
    dynamo_words::eyes: ALL_TRUE BLIND GOES_ON IS_DOWN IS_UP JOINS LEAVES LINKS_CUT NOT_BLIND
        ONE_DIFFERENCE SEE_ALL SEE_AS;
    dynamo_words::ladder: ARRIVES AS_A_TABLE BACKGROUND_MESSAGES FIELD LIFELINES MS SECONDS SHOW
        TABLE TOO_MUCH WHAT_HAPPENS WHO ZOOM_IN ZOOM_OUT;
    dynamo_words::badge: ANSWERS BACKGROUND BELIEF BUFFER CLIENT CUT DEADLINE DOWN EXCHANGE EYES
        GOSSIP HINT KEY LOST MACHINE MESSAGE NODES ONLY_DRAWN OUR_CHOICE OUTCOME PRESSED TITLE
        TOMBSTONE TRANSFER VERSION VIRTUAL_NODE;
    dynamo_words::link: BY_PART DAMAGED EYES_PART T_PART;
    dynamo_words::refused_row: NOTHING_SEEN NO_RING SAME TOO_MANY_PUTS;
    dynamo_words::script: ANOTHER_KEY AT_MOST_60S BRANCH BRANCH_ABOVE BYTES CAPACITY CLIENT_COMMAND
        CLOCK CLOSING_QUOTE CONTEXT COORDINATOR DECIMAL_POINT DETECTOR DURATION EACH_FIELD_ONCE
        ENCODING ENDPOINT END_OF_LINE ENGINE ESCAPE EXPECT FREE_NUMBER FREE_NUMBER_IN_BRANCH
        GET_OPTION JOIN KEY LATENCIES LATENCY LENGTH LINE LINK_RULE LOW_END MEDIAN N NAME NODE
        NOTHING NOTHING_BEHIND_SHOW NOTHING_MORE NOT_FOUND NUMBERED_OPERATION NUMBER_OF_NODES
        ONE_MORE ON_OR_OFF OR OTHER_NODE P99 PERIOD PLACE_IN_TIME POWER_OF_TWO PUT_OPTION RATE
        REQUEST SEEDS SERVER_OR_CLIENT SETTING SETUP SHARE SHOW_PART STRATEGY STRICTNESS TAIL_SHARE
        TIME VALUE VERB VERSION VERSIONS WHOLE_MICROSECONDS WORD WORKLOAD ZONE ZONES;
    dynamo_words::caption: A_TOMBSTONE CUT_FROM HEALED IN_ITS_WRITE_BUFFER ITS_OWN_LIBRARY ON_DISK;
    dynamo_words::command: CLOCK CLOG COPY CRASH CUT DELAY DELIVER FILL FREE GOSSIP HEAL JOIN LEAVE
        LINK LOSE MISPLACE PAUSE READ_AND_WRITE REMOVE REPLICAS RESTART RESTORE RESUME REUSE ROT SET
        SLOW SNAPSHOT STRATEGY TEAR WIPE WORKLOAD WRITE;
    dynamo_words::silence: EXCHANGE GOSSIP HEARTBEAT POLL PROBE;
    dynamo_words::members: HAS_LEFT JOINING LEAVING NO_MEMBER;
    dynamo_words::message: BUFFERED_ACK COMPARE DURABLE_WRITE GET GET_AGAIN GET_REPLY GOSSIP HASHES
        HISTORY MEND NOT_MINE PING PONG PUT PUT_AGAIN PUT_REPLY RANGE_CONFIRM RANGE_OFFER READ
        READ_REPLY REAP REAP_QUERY REAP_VOTE RING_POLL RING_REPLY TAKEN WRITE WRITE_ACK;
    dynamo_words::loss: CORRUPT CUT DROPPED OVERFLOW RECEIVER_DOWN TAKEN;
    dynamo_words::ended: CERTAINLY_FAILED FOUND_NOTHING FOUND_ONE FOUND_TOMBSTONE NO_ANSWER STORED;
    dynamo_words::refusal: BAD_CONTEXT_AHEAD BAD_CONTEXT_DAMAGED BAD_CONTEXT_OTHER_KEY NO_ROOM;
    dynamo_words::refused: NOTHING_SEEN NO_RING SAME TOO_MANY_PUTS;
    dynamo_words::why: ABOUT A_DELETION NO_CAUSES WHY;
    dynamo_words::until: ANSWERS_AGAIN ASKS_DURABLY BACKGROUND_RECOVERS BACKGROUND_SLOWS
        BUFFER_FLUSHED CHANGE_AGREED CHANGE_HEARD CHANGE_IN_EFFECT CHANGE_REFUSED CHOOSES
        CLOCK_TRUNCATED CONFLICT COORDINATES CRASHED DRIVES EMPTIED ENDED ENDED_FAILED ENDED_OK
        ENDED_UNKNOWN EXCHANGE_BEGUN EXCHANGE_ENDED HANDS_ON HINT_DELIVERED HINT_FORGOTTEN HINT_GREW
        HINT_KEPT HINT_LOST HINT_OFFERED HINT_REROUTED KEY_REPAIRED KNOWS_ALREADY LATE_ANSWER
        LEARNS_RING LEAVES_BEHIND MESSAGE_LOST NOTHING_THERE NOT_MINE NO_ROOM OUT_OF_REACH OVERRULED
        PHI_CROSSED QUORUM_MET QUORUM_MISSED RANGES_CONFIRMED RANGES_GIVEN RANGES_OFFERED
        READ_REPAIR REFUSES REPLICA_DROPPED SECTOR_BROKEN SEEMS_DOWN SEEMS_UP STANDS_IN STARTED
        TITLE_FAILURES TITLE_HINTS TITLE_MEMBERS TITLE_OPERATIONS TITLE_REPAIR TITLE_STORAGE
        TOMBSTONE_REAPED TOMBSTONE_STAYS TREES_BUILT;
    dynamo_words::client: ANY_NODE BLIND_WRITE BLIND_WRITE_ABOUT R_FOR_GET VIA W_FOR_PUT;
    dynamo_words::operations: EMPTY GO_THERE WAITING;
    dynamo_words::siblings: AS_SETS AS_SETS_ABOUT BY_HAND BY_HAND_ABOUT COST COSTS KEEPS
        LAST_WRITE_WINS MERGE_BY_HAND PUT_BACK SET_UNION THE_LAST_MERGE THE_MERGED_VALUE THIS_MERGE
        WAY WHO_HOLDS;
    dynamo_words::faults: ALL_CHOSEN BOTH_WAYS CRASH CUT CUT_ABOUT HEAL_ALL JOIN LEAVE MEMBER
        MEMBERS MEMBERS_ABOUT NETWORK NEW_MACHINE NOBODY_CHOSEN NOTHING_CUT ONLY_RECEIVED ONLY_SENT
        PROCESSES PROCESSES_ABOUT REMOVE RESTART WHICH_MESSAGES_STOP WHOM_TO_CUT;
    dynamo_words::hand: ABOUT BY_HAND EVERYBODY NOBODY NOBODY_MARKED ONLY_WHAT_IS_SENT
        ONLY_WHAT_THEY_SEND WHICH;
    dynamo_words::one_link: AS_ALL CHANGE COPIES CUT FROM HEAL IS_CUT LATENCY LATENCY_ABOUT LOSS
        SHARE_ABOUT TITLE TO TWO_ENDS;
    dynamo_words::menu: COMMAND DO_IT EVERY_COMMAND MORE THE_END WHAT_FOLLOWS;
    dynamo_words::settings: ABOUT ANSWER_WITHIN ANSWER_WITHIN_ABOUT ANSWER_WITHIN_PAPER BACKGROUND
        BACKGROUND_SLICES BACKGROUND_SLICES_ABOUT BACKGROUND_SLICES_PAPER CAPACITY CAPACITY_ABOUT
        CAPACITY_PAPER CHANGE_STRATEGY CHECKSUMS CHECKSUMS_ABOUT CHECKSUMS_PAPER CLIENT_TIMEOUT
        CLIENT_TIMEOUT_ABOUT CLIENT_TIMEOUT_PAPER COORDINATOR COORDINATOR_ABOUT COORDINATOR_PAPER
        COPIES COPIES_ABOUT COPIES_PAPER CORRUPTION CORRUPTION_ABOUT CORRUPTION_PAPER DEADLINE
        DEADLINE_ABOUT DEADLINE_PAPER DETECTOR DETECTOR_ABOUT DETECTOR_PAPER DRIVEN DRIVEN_ABOUT
        DRIVEN_PAPER ENGINE ENGINE_ABOUT ENGINE_PAPER EXCHANGE_EVERY EXCHANGE_EVERY_ABOUT
        EXCHANGE_EVERY_PAPER FLUSH_EVERY FLUSH_EVERY_ABOUT FLUSH_EVERY_PAPER FOREGROUND_TARGET
        FOREGROUND_TARGET_ABOUT FOREGROUND_TARGET_PAPER FROM_THIS_SETUP GOSSIP_EVERY
        GOSSIP_EVERY_ABOUT GOSSIP_EVERY_PAPER HEALTH_WINDOW HEALTH_WINDOW_ABOUT HEALTH_WINDOW_PAPER
        HINT_SCAN_EVERY HINT_SCAN_EVERY_ABOUT HINT_SCAN_EVERY_PAPER INTERVALS LATE LATENCY
        LATENCY_ABOUT LATENCY_PAPER LATE_ABOUT LATE_PAPER LOSS LOSS_ABOUT LOSS_PAPER MODE MODE_ABOUT
        MODE_PAPER N NETWORK NOT_FOUND NOT_FOUND_ABOUT NOT_FOUND_PAPER N_ABOUT N_PAPER PARTITIONS
        PARTITIONS_ABOUT PROBE_EVERY PROBE_EVERY_ABOUT PROBE_EVERY_PAPER R REQUESTS RETRIES
        RETRIES_ABOUT RETRIES_PAPER RING RING_POLL_EVERY RING_POLL_EVERY_ABOUT RING_POLL_EVERY_PAPER
        R_ABOUT R_PAPER SAME_ACTS SET STRATEGY STRATEGY_1 STRATEGY_2 STRATEGY_3 STRATEGY_ABOUT
        TOKENS TOKENS_ABOUT TOMBSTONE_LIFE TOMBSTONE_LIFE_ABOUT TOMBSTONE_LIFE_PAPER TRANSFER_RETRY
        TRANSFER_RETRY_ABOUT TRANSFER_RETRY_PAPER VERSIONS VERSIONS_ABOUT VERSIONS_PAPER W WHOLE_RUN
        WHOLE_RUN_ABOUT WHO_SEEMS_DOWN W_ABOUT W_PAPER ZONE_LATENCY ZONE_LATENCY_ABOUT
        ZONE_LATENCY_PAPER;
    dynamo_words::load: ABOUT CLIENTS CLIENTS_ABOUT KEYS KEYS_ABOUT LENGTH LENGTH_ABOUT RATE
        RATE_ABOUT READS READS_ABOUT SKEW SKEW_ABOUT START;
    dynamo_words::search: ABOUT BAD_BOUND BOUND BOUND_HINT GOALS NO_TROUBLES PROGRESS SHRINKING
        START TROUBLES;
    dynamo_words::goal: LOST_HINT LOST_HINT_ABOUT LOST_WRITE LOST_WRITE_ABOUT RISEN_VALUE
        RISEN_VALUE_ABOUT STALE_READ STALE_READ_ABOUT THREE_SIBLINGS THREE_SIBLINGS_ABOUT;
    dynamo_words::trouble: CRASHES CRASHES_ABOUT DISKS DISKS_ABOUT LINKS LINKS_ABOUT MACHINES
        MACHINES_ABOUT MESSAGES MESSAGES_ABOUT;
    dynamo_words::new_run: AS_BELOW COORDINATOR_ABOUT DETECTOR_ABOUT DRIVEN_BY_ABOUT EXCHANGE_ABOUT
        NEVER_REFUSE NODES NODES_ABOUT NOT_FOUND_ABOUT N_ABOUT PARTITIONS_ABOUT PRESET PRESET_ABOUT
        QUORUM_ABOUT READ_ENGINE RETRIES_ABOUT R_ABOUT SAME_ACTS_NEXT_SEED SEED SEED_ABOUT START
        STORAGE STORAGE_ABOUT STRATEGY_ABOUT TOKENS_ABOUT UNDO_ABOUT USUAL VERSIONS VERSIONS_ABOUT
        WEIGHTS WEIGHTS_ABOUT WHERE_KEYS_LIE W_ABOUT ZONES ZONES_ABOUT ZONE_LATENCY_ABOUT;
    dynamo_words::run_text: ABOUT APPLY BACK_TO_THE_RUN_SHOWN TEXT_OF_THE_RUN;
    dynamo_words::form: KEY_MISSING N_IS N_IS_NODES;
    dynamo_words::row: APPEND_WHOLE BIT_TURNED CRASHES LOSES_BUFFER LOSES_DISK LOST_WRITTEN OURS
        SECTOR_GOES_BAD SET_BACK STARTS;
    dynamo_words::content: AGREED ALL_EQUAL AND_ON FOUNDERS_ONLY HINT_HOME MORE_THAN_OFFERED
        NEW_OWNER NOT_YET NO_CONTEXT OTHER_TREES TO_OWNER;
    dynamo_words::outcome: CONTEXT_AHEAD CONTEXT_DAMAGED CONTEXT_OTHER_KEY CORRUPT CUT DELETED
        DROPPED NO_ANSWER NO_ROOM OK OK_NOTHING OVERFLOW RECEIVER_DOWN TAKEN UNKNOWN_SILENT;
    dynamo_words::decision: EMPTIED NO_ROOM SILENT_EXCHANGE SILENT_HEARTBEATS SILENT_HINT
        SILENT_POLL SILENT_REAP SILENT_REPLICA;
    dynamo_words::document: BROKEN DESCRIPTION LANGUAGE LOADING NO_SCRIPT;
    dynamo_words::page: NAME NOTICE OPEN_HERE RESUMED;
    dynamo_words::room: DISMISS SELECTED STAGE STORY;
    dynamo_words::header: DARK HELP KEYS LIGHT RUN_TEXT SHARE SYSTEM THEME;
    dynamo_words::help: DARE HUES PLAY RUN_UNTIL SHARE TIME WHAT;
    dynamo_words::keyboard: BEFORE BRACKETS CLOSE CTRL_Z ESC FORK HELP HOME INTERESTING_BEFORE
        IN_LADDER MARK_AND_CUT NEXT NEXT_CONTROL NEXT_INTERESTING PAGES PAGE_DOWN PAGE_UP
        PLAY_OR_PAUSE PLUS_MINUS SCROLL SHIFT_LEFT SHIFT_RIGHT SPACE TAB TO_BRANCH TO_START UNDO
        UP_DOWN X_THEN_C ZOOM;
    dynamo_words::file: DROP_HERE LOG_FOR_SHIVIZ NOT_DRAWN NOT_SAVED NOT_TAKEN PICTURE_PNG
        PICTURE_SVG TRANSCRIPT UNREADABLE;
    dynamo_words::share: COPIED COPY EMBED EMBED_ABOUT EXPORTS_ABOUT FILE FILE_ABOUT LAST_RUN
        LAST_RUN_ABOUT LINE_OF_HTML LINK LINK_ABOUT LINK_TO_THIS_RUN NOT_COPIED OPEN_ABOUT
        PICTURES_AND_LOGS SAVE_AS_A_FILE;
    dynamo_words::trap: RELOAD SENTENCE TITLE;
    dynamo_words::api: AFTER_TOO_LARGE NOT_ONE_ACT NO_ACT;
    dynamo_words::time: AUTOMATIC EVENT_BACK EVENT_ON MARK_BACK MARK_ON NOW PAUSE PLACE_IN_TIME PLAY
        SPEED STEPS STEP_BACK STEP_FORWARD TIME TIME_STANDS_STILL TO_START TRANSPORT;
    dynamo_words::mark: ACT CONFLICT FAILED FOUND HINT_DELIVERED KEY_REPAIRED QUORUM_MISSED
        READ_REPAIR STORED;
    dynamo_words::compare: ABOUT ACTS_GO_TO ALIKE COMPARE COUNTED COUNTER DIFFERENCE DIFFERS FORK
        FORKED NOT_YET PART PART_HINT WHAT;
    dynamo_words::run_until: ANY_NODE RUN RUN_UNTIL STOP WHAT WHOSE;
    dynamo_words::act: NOTHING_TO_UNDO UNDONE;
    dynamo_words::runs: BRANCHES BRANCHES_ABOUT BRANCH_EDIT BRANCH_NAME DROP ORIGINAL RENAME;
}

texts! {
    common: and(0,0) more(0) milliseconds(0) seconds(0) not_stored(0) version_written_by(0,0);
    number: clients(0) keys(0) records(0) answers(0) slices(0) ranges(0) changes(0) versions(0)
        background_messages(0) lifelines(0) roots(0) hashes_that_differ(0) hashes(0)
        one_way_links(0) times(0) members(0) nodes(0) entries(0) worlds(0);
    finding: settled(0,0) judged_once_healed(0) judged_after(0,0) seen_times(0,0,0) broken_at(0)
        key(0) missed_by(0) waits_for(0) concerns(0,0,0);
    difference: machine_of(0) suspects(0) has_heard_of(0) hint(0,0,0) in_effect(0,0)
        cut_and_clogged(0,0) replica(0,0) cut(0) clogged(0);
    play: stored(0) deleted(0) found(0) found_deleted(0) in_conflict(0,0) on(0) hint(0,0) waits(0);
    next: write(0) take_away(0) write_again(0) bring_back(0,0) restart(0) heal(0,0);
    watch: next(0);
    lesson: similar(0,0) unknown(0) place(0,0) back_to(0) at_step(0);
    paper: aim(0);
    experiment: cannot_vary(0) too_many(0) not_so(0,0,0) not_so_in(0,0) contradicts(0,0,0)
        no_workload(0) played_twice(0);
    lab: equals(0,0) quorum(0) latency_and_p99(0,0) latency(0) failed(0,0) failed_of(0,0)
        and_failed(0,0) progress(0,0,0) ended(0) opened(0) ours_theirs(0,0) fresh_then(0,0)
        share_at(0,0,0,0) published_fresh(0,0) published_percentile(0,0) seconds(0) millis(0)
        percent(0);
    log: disk(0) only(0);
    nodes: holds_of(0) primary(0);
    node_card: unknown(0) title(0) partitions_owned(0,0) share(0,0) ring(0,0) seen_by(0)
        agreed_given_by(0) change(0,0) only_in_its_write_buffer(0) recovered(0) log(0,0)
        break_on(0,0) since(0,0) disk_does(0,0) timer_at(0,0) write(0) merge(0) read(0) examine(0)
        forget(0) silence(0) deadline(0) stragglers(0) handover(0) probe(0);
    message_card: title(0,0) on_its_way(0) ended_at(0,0) due_at(0);
    operation_card: stands_in(0) sloppy_with_primaries(0) title(0);
    key_card: walk(0) title(0) hint_for(0);
    client_card: title(0) saw(0) goes_by_ring(0,0,0);
    graph: as_hint(0) show_older(0) version(0) born_at(0,0) newer_than(0) in_conflict_with(0)
        held_by(0);
    trees: asks_with(0) asks_below(0) answers_with(0) against_copy(0,0,0) partition(0)
        in_partition(0) and_more(0) equal(0) bytes(0) compares(0,0) tree(0,0,0) is_equal(0)
        differs(0) part(0) ranges_stay_shut(0) parts_stay_shut(0) last_exchange(0,0,0,0);
    meter: millis(0) ended(0) of_them_failed(0) some_took(0) percentiles(0,0,0,0)
        messages_after(0,0) against_target(0,0) waits_for_message(0,0,0) waits_for_disk(0)
        waits_for_silent(0) waits_for_deadline(0) waits_for_timer(0) waits_for_answer(0);
    stage: older(0) ring(0,0,0,0) of_run(0);
    ring: for_owner(0) place(0) more_hints(0) waits_for_its_disk(0) timer(0,0) primary(0,0)
        not_primary(0) holds_nothing_of(0) holds_version(0) holds_versions(0) keeps_hints_for(0)
        suspects(0) suspected_by(0) a_virtual_node_of(0) key(0,0) client_has_seen(0)
        answers_so_far(0,0) client(0) client_with_request(0,0) coordinates(0,0,0,0)
        is_answered_by(0,0) deadline(0,0) replica(0,0,0,0) hint(0,0,0) hints(0,0,0) reads(0,0)
        deletes(0,0) writes(0,0,0) suspicion(0,0) suspicions(0,0) transfer(0,0,0)
        transfer_done(0,0,0);
    flight: to_be_deleted(0) crowd(0) crowd_links(0) messages_from_to(0,0,0) with(0) of(0)
        message(0,0,0,0,0) copy(0);
    cut: client(0,0) press_to_heal(0,0) two_sides(0,0) one_way(0,0) groups(0,0) from_to(0,0)
        nothing_passes(0);
    machine: pause(0) resume(0) usual_speed(0) slow(0,0) clock_right(0) clock_wrong(0,0) fill(0)
        free(0) snapshot(0) reuse(0) is_slow(0) its_clock_is_wrong(0) background(0) slow_sign(0)
        clock_sign(0) entries_unsaved(0) unsaved_sign(0) slices_sign(0);
    eyes: belief(0) as_sees_it(0) differences(0) not_heard_of(0) takes_for_dead(0,0)
        takes_for_alive(0,0) has_not_heard_of(0,0) behind(0,0) has_not_heard_of_puts(0,0)
        sees_all(0) and_more(0,0);
    ladder: lost(0,0) lifelines_left_out(0) messages_folded(0);
    badge: paper(0);
    link: differs(0,0) may_differ(0) too_long(0) no_such_run(0,0) not_opened(0) run_too_long(0,0)
        link_too_long(0,0) other_version(0,0) too_large(0) no_run(0) wrong_part(0);
    refused_row: no_such_node(0) is_down(0) is_up(0) outside_n(0,0) in_two_groups(0) no_context(0)
        number_taken(0) only_engine(0) nothing_stored(0) nothing_under_way(0) no_such_zone(0)
        already_so(0) no_backup(0) member(0) no_member(0) too_few_left(0);
    idle: no_fact(0,0) no_field(0,0,0,0) no_message(0) behind_the_end(0,0);
    script: at_most(0) slowness(0) drift(0) key_within(0) value_within(0) message_kind(0)
        did_you_mean(0,0) at(0,0,0) weights(0) only_once(0) whole_number(0,0) workload_within(0)
        not_n(0) not_ring(0) not_changing(0,0) number(0,0) number_to_n(0) number_to_nodes(0)
        at_most_n_primaries(0) nodes(0) every_node(0) of_nodes(0) at_least_nodes(0)
        at_least_weights(0) weight(0) ring_field(0) one_of(0) fact(0) fact_field(0) to_be(0,0)
        check(0) run_within(0) at_most_commands(0) at_least_one_act(0) wrong(0,0,0,0) length_or(0);
    caption: refused(0,0) node_starts(0) node_down(0) strictly(0) asks_to_get(0,0,0)
        asks_to_delete(0,0,0) asks_to_store(0,0,0,0) asks_again(0) hint_home(0,0)
        hint_arrives(0,0,0) cut_into_groups(0) cut_one_way(0,0) cut_between_zones(0) zone_lost(0)
        zone_back(0) links_clogged(0) links_cleared(0) link_changed(0) member_change(0)
        told_to_gossip(0,0) setting_changed(0) message_touched(0) holds_one_value(0,0,0,0,0)
        holds_one(0,0,0,0) holds_conflict(0,0,0,0) answered(0,0) unconfirmed(0,0) stops_waiting(0,0)
        kept_for(0,0);
    duration: seconds(0,0) whole_seconds(0) millis(0);
    command: workload_begins(0,0,0,0,0);
    fact: coordinates(0,0,0,0,0,0) fallback_for(0,0) hands_on(0,0,0) knows_already(0,0)
        refuses(0,0,0) quorum_met(0,0,0) quorum_missed(0,0,0,0) late_answer(0,0)
        late_own_answer(0,0) leaves_behind(0,0,0) seems_down(0,0,0) seems_up(0,0)
        hands_to_fallback(0,0,0) is_fallback(0,0) asks_fallback(0,0,0) looks_itself(0,0)
        hint_kept(0,0,0) hint_offered(0,0,0) hint_delivered(0,0,0) hint_forgotten(0,0,0)
        hint_grew(0,0,0) conflict(0,0,0) read_repair(0,0,0) read_repair_own(0,0) asks_durably(0,0)
        buffer_flushed(0,0) clock_truncated(0,0,0) overruled(0,0) chooses_fastest(0,0,0)
        chooses(0,0,0) phi_crossed(0,0,0,0,0) answers_again(0,0) drives(0,0) learns_ring(0,0,0)
        nothing_there(0,0,0) out_of_reach(0,0,0,0) tombstone_stays(0,0,0)
        tombstone_stays_itself(0,0) tombstone_reaped(0,0) background_slows(0,0)
        background_recovers(0,0) no_room(0) sector_broken(0,0) trees_built(0,0)
        exchange_begun(0,0,0) key_repaired(0,0,0) trees_equal(0,0,0) trees_mended(0,0,0,0,0)
        exchange_silent(0,0) exchange_other_scope(0,0) change_heard(0,0) change_agreed(0,0)
        change_in_effect(0,0) change_refused(0,0,0) ranges_offered(0,0,0) ranges_confirmed(0,0,0)
        ranges_given(0,0) not_mine(0,0) replica_dropped(0,0) hint_rerouted(0,0,0) emptied(0);
    silence: request(0) reap(0) transfer(0) returned(0) handoff(0) repair(0);
    change: join(0) leave(0) remove(0) replicas(0) strategy(0);
    disk: buffer_lost(0,0) finished(0) wiped(0,0) rotten(0) restored(0,0) outdated(0);
    recovery: found(0,0) torn(0) broken(0);
    ended: found_conflict(0) failed(0) timed_out(0) read_timed_out(0) too_few_acks(0,0)
        never_answered(0);
    refusal: too_few_reachable(0,0) too_few_answers(0,0) too_few_primaries(0,0);
    refused: no_such_node(0) already_down(0) already_up(0) outside_n(0,0) in_two_groups(0)
        no_context(0) number_taken(0) only_engine(0) nothing_stored(0) nothing_under_way(0)
        no_such_zone(0) already_so(0) no_backup(0) member(0) no_member(0) too_few_left(0);
    why: answers_nothing(0,0) answers_holding(0,0,0) itself_holds(0,0,0) was_told_before(0,0)
        writes_unseen(0,0,0,0) not_yet_there(0,0,0,0) never_reaches(0,0,0,0) erased(0)
        sends_missing(0,0,0,0) trees_differ(0,0) ends_finding(0,0) sends(0,0,0) has_stored(0,0)
        is_stored(0) replica_question(0,0,0) message_with(0,0) writes(0,0,0) writes_version(0,0,0,0)
        reads(0,0) about(0);
    client: is_down(0);
    operations: more_versions(0,0) operations_of(0) what_did(0) older(0) waiting_for_answer(0)
        get(0) put(0,0,0) delete(0,0);
    siblings: empty(0) too_long(0) loses(0) brings_back(0) holds(0,0,0) by(0) at(0) dot(0)
        merged(0,0,0) clock(0);
    faults: zone(0) crash_zone(0) restart_zone(0) links_cut(0);
    hand: marked(0) cut_off(0) cut_off_many(0);
    one_link: is_as_all(0,0,0);
    menu: more_for(0) about(0) expected_found(0,0) syntax(0);
    settings: strategy_under_way(0) set(0);
    load: expected_one_value(0);
    search: means(0,0) nothing_to_find(0,0) progress(0,0,0) not_found(0) stopped(0) found(0)
        title(0);
    run_text: line_column(0,0) expected_found(0,0);
    form: not_whole(0,0) missing(0,0) expected(0) too_few_nodes(0,0) too_many_primaries(0);
    row: refused(0) again(0,0) copy(0) altered(0) delayed(0) arrives(0) lost(0,0) due(0) writes(0,0)
        holds(0) rejected(0) merges(0) has_already(0) forgotten(0) gone(0) place_holds(0,0)
        and_more(0,0) hint(0,0) reads(0) reads_and_drops(0,0) is_broken(0) unreadable(0);
    content: context(0) fastest(0) stored(0,0) failed(0) found(0,0,0) below(0) ranges_differ(0)
        ring(0,0) seen_by(0,0) agreed(0,0) followed_by(0,0) in_effect(0);
    outcome: too_few_reachable(0,0) too_few_answers(0,0) too_few_primaries(0,0) ok_found(0)
        failed(0) unknown(0,0);
    decision: coordinates(0,0,0,0) hands_on(0,0) knows_already(0) refuses(0,0) quorum_met(0,0)
        quorum_missed(0,0,0) late_answer(0,0) late_own_answer(0) leaves_behind(0,0) seems_down(0,0)
        seems_up(0) stands_in(0,0,0) stands_in_itself(0,0) hint_kept(0,0) hint_offered(0,0)
        hint_delivered(0,0) hint_forgotten(0,0) hint_grew(0,0) conflict(0,0) read_repair(0,0,0)
        read_repair_own(0,0) asks_durably(0,0) buffer_flushed(0) clock_truncated(0,0,0) overruled(0)
        tombstone_stays(0,0) tombstone_stays_itself(0) tombstone_reaped(0) background_slows(0)
        background_recovers(0) change_heard(0) change_agreed(0) change_in_effect(0,0)
        change_refused(0,0) ranges_offered(0,0) ranges_confirmed(0,0) ranges_given(0) not_mine(0)
        replica_dropped(0) hint_rerouted(0,0) sector_broken(0) chooses_fastest(0,0) chooses(0,0)
        phi_crossed(0,0,0,0) answers_again(0) drives(0,0) learns_ring(0,0) nothing_there(0,0)
        out_of_reach(0,0,0) trees_built(0) exchange_begun(0) key_repaired(0,0) cost(0,0)
        trees_equal(0,0) trees_mended(0,0,0) exchange_silent(0,0) exchange_other_scope(0);
    page: changed(0) run_is_long(0) run_is_full(0,0,0);
    frame: no_option(0);
    file: saved_with_branches(0) saved(0) too_large(0,0) perhaps_saved(0) not_opened(0,0);
    share: long_link(0);
    api: not_whole(0,0,0) no_branch(0);
    time: time_runs_at(0) exactly(0);
    compare: with(0) only(0) more(0) since(0,0);
    run_until: with_node(0) searching(0,0) reached(0,0,0) not_before(0,0,0);
    act: refused(0,0) does_not_apply(0,0) unfit(0) branch_dropped(0) too_many_branches(0)
        too_many_acts(0) branch_name(0) no_longer_apply(0);
    runs: with(0,0) from(0);
}
