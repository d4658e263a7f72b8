//! The public items of `dynamo-scene` 0.2.0, listed from its rustdoc output.

names! {
    dynamo_scene: Caption Item Knife LAYERS Ladder Lasso Layer Letters NoCut Pick Shape Stops Touch
        caption cut_off in_crowd is_crowd is_same_ring knife lasso latest layers marks seen stage;
    dynamo_scene::chart: Chart HEIGHT Line Mark Scale sign;
    dynamo_scene::compare: Aspect differences marks;
    dynamo_scene::ladder: HEAD LEVELS Ladder Life Source TIMES Thing USUAL Window ladder;
    dynamo_scene::layout: BAND CENTRE CLIENTS HEIGHT Layout Spot WIDTH Way angle_of arc polar;
    dynamo_scene::letters: HUES Letters hue letter spelled;
    dynamo_scene::pick: Pick;
    dynamo_scene::shape: Anchor Item Point Shape Touch number place;
    dynamo_scene::stage: Knife LAYERS Lasso Layer NoCut Stops cut_off in_crowd is_crowd is_same_ring
        knife lasso layers marks on_the_ring seen stage;
    dynamo_scene::svg: Picture document document_above element escaped height_above view_box;
    dynamo_scene::words: CheckWords KindWords Life Source Tone check command_help disk_fault ended
        ended_after fact fault_section instant kind length loss machine_fault recovery
        recovery_found refusal refused settled status tone workload;
    dynamo_scene::why: Told numbered on_the_ring told;
    dynamo_scene::cost: Awaited Cost Percentiles Sort TARGET Wait cost length longest percentiles
        place waits;
    dynamo_scene::exchange: Exchange Sent;
    dynamo_scene::history: Birth History Holder Version;
    dynamo_scene::rail: Conflict Rail Row TRACKS rail;
    dynamo_scene::eyes: Difference believed differences said;
    dynamo_scene::badges: BADGES Badge Origin badge_of;
    dynamo_scene::captions: Caption caption latest;
    dynamo_scene::machines: Sign signs;
    dynamo_scene::members: bad_change change standing;
    dynamo_scene::inspect::cost: Awaited Cost Percentiles Sort TARGET Wait cost length longest
        percentiles place waits;
    dynamo_scene::inspect::exchange: Exchange Sent;
    dynamo_scene::inspect::history: Birth History Holder Version;
    dynamo_scene::inspect::rail: Conflict Rail Row TRACKS rail;
    dynamo_scene::stage::belief: Difference believed differences said;
    dynamo_scene::words::badges: BADGES Badge Origin badge_of;
    dynamo_scene::words::captions: Caption caption latest;
    dynamo_scene::words::causes: Told numbered told;
    dynamo_scene::words::machines: Sign signs;
    dynamo_scene::words::members: bad_change change standing;
    dynamo_scene::words::tally: counter;
    dynamo_scene::words::until: Group until;
}

fields! {
    dynamo_scene::Ladder: [items head things folded is_full];
    dynamo_scene::Item: [id class shape title touch is_stop faded];
    dynamo_scene::Knife: [sides];
    dynamo_scene::Lasso: [inside];
    dynamo_scene::Caption: [id at text section];
    dynamo_scene::chart::Scale: [title from to is_log ticks];
    dynamo_scene::chart::Mark: [x y low high title];
    dynamo_scene::chart::Line: [name marks];
    dynamo_scene::chart::Chart: [x y lines published];
    dynamo_scene::ladder::Life: [time node is_up];
    dynamo_scene::ladder::Source: [trace lives engine letters pick because];
    dynamo_scene::ladder::Window: [top above level width height lines with_background];
    dynamo_scene::ladder::Thing: [events pick from to];
    dynamo_scene::layout::Spot: [at angle];
    dynamo_scene::layout::Layout: [nodes clients orbit radius scale client_step client_scale];
    dynamo_scene::shape::Point: [x y];
    dynamo_scene::svg::Picture: [items width height];
    dynamo_scene::words::CheckWords: [title sentence section];
    dynamo_scene::words::KindWords: [name sentence section];
    dynamo_scene::why::Told: [id ways who pick text];
    dynamo_scene::cost::Cost: [messages afterwards bytes];
    dynamo_scene::cost::Wait: [from until what];
    dynamo_scene::cost::Percentiles: [ended failed p50 p99 p999 missed];
    dynamo_scene::exchange::Exchange: [by with at sent ended];
    dynamo_scene::exchange::Sent: [event at from to kind things hashes bytes];
    dynamo_scene::history::History: [versions older];
    dynamo_scene::history::Version: [put number is_tombstone births newer_than in_conflict holders];
    dynamo_scene::history::Birth: [event at node dot versions];
    dynamo_scene::history::Holder: [node owner is_up is_durable];
    dynamo_scene::rail::Row: [lane above below across conflict];
    dynamo_scene::rail::Conflict: [above below across];
    dynamo_scene::rail::Rail: [rows lanes tracks];
    dynamo_scene::badges::Badge: [classes what origin];
    dynamo_scene::machines::Sign: [class word said];
}

methods! {
    dynamo_scene::Ladder: near count end_at time holds share playhead;
    dynamo_scene::Letters: of among index letter is_about versions carried;
    dynamo_scene::Pick: name named;
    dynamo_scene::Item: picking pick stopping opacity;
    dynamo_scene::Shape: tag attributes path text;
    dynamo_scene::Knife: command smaller preview;
    dynamo_scene::Lasso: preview;
    dynamo_scene::chart::Chart: items;
    dynamo_scene::compare::Aspect: name state pick at;
    dynamo_scene::ladder::Life: of;
    dynamo_scene::ladder::Source: words;
    dynamo_scene::ladder::Window: scrolled around fitting;
    dynamo_scene::layout::Layout: of is_crowded holds_names rim way;
    dynamo_scene::layout::Way: at path arrow;
    dynamo_scene::shape::Point: new shifted distance;
    dynamo_scene::shape::Anchor: name;
    dynamo_scene::words::Tone: class sign name;
    dynamo_scene::cost::Wait: length;
    dynamo_scene::exchange::Exchange: last hashes bytes repairs;
    dynamo_scene::history::History: of;
    dynamo_scene::eyes::Difference: node;
    dynamo_scene::badges::Origin: words;
    dynamo_scene::words::until::Group: ALL title;
}

calls! {
    dynamo_scene::Letters: numbers(_, std::iter::Empty<dynamo_core::RequestId>);
    dynamo_scene::Item: new(String, String, _);
    dynamo_scene::Item: titled(_, String);
}

variants! {
    dynamo_scene::Pick: Node{0} Client{0} Key{0} Message{0} Request{0};
    dynamo_scene::Shape: Circle{at,radius} Line{from,to} Rectangle{at,width,height,corner} Path{d}
        Dots{d,size} Text{at,text,size,anchor};
    dynamo_scene::Touch: Pick{0} Heal;
    dynamo_scene::Layer: Ring Nodes Waits Holds Stops Messages;
    dynamo_scene::NoCut: Nobody Everybody;
    dynamo_scene::Stops: Both Sent Received;
    dynamo_scene::compare::Aspect: Setting{0} Links Process{0} Machine{0} Opinions{0} Members{0}
        Replica{0,1} Hint{0,1,2} Operation{0};
    dynamo_scene::shape::Anchor: Start Middle End;
    dynamo_scene::words::Tone: Good Bad Unknown;
    dynamo_scene::cost::Awaited: Message{0,1,2} Disk{0} Timer{0,1} Patience{0};
    dynamo_scene::cost::Sort: Gets Puts;
    dynamo_scene::eyes::Difference: TakenForDead{0} TakenForAlive{0} NotHeard{0} Behind{0} Lacks{0}
        Cut;
    dynamo_scene::badges::Origin: Paper{0} Ours Drawn;
    dynamo_scene::words::until::Group: Operations Hints Failures Repair Members Storage;
}
