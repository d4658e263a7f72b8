use dynamo_sim::Run;
use dynamo_sim::trace::Ended;

pub fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut run = Run::begin("dynamo 1\nsetup nodes=5 n=3 r=2 w=2".parse()?);
    run.act("crash n3".parse()?)?;

    let put = run.act("c1 put basket milk".parse()?)?;
    assert_eq!(put, Some(Ended::Stored));

    let Some(Ended::Found { siblings }) = run.act("c2 get basket".parse()?)? else {
        return Err("the get failed".into());
    };
    assert_eq!(siblings[0].text(), Some("milk"));
    Ok(())
}
