//! Free play in several data centres.

use dynamo_analysis::timeouts::misfit;
use dynamo_lab::data_centres::DataCentres;
use dynamo_session::session::{Navigate, Session};
use dynamo_sim::Script;

use crate::integration::driver::script;

fn new_cluster(count: u8, nodes: u8, replicas: u8) -> Session {
    Session::default().begun_by(Navigate::NewDataCentres(DataCentres { count, nodes, replicas }))
}

#[test]
fn a_new_cluster_has_zones_with_a_client_each_and_timeouts_that_fit() {
    let setup = |text: &str| text.parse::<Script>().expect(text).setup;
    let expected = setup(
        "dynamo 1\nsetup textbook nodes=8 n=6 r=2 w=2 mode=local-quorum \
         zones=\"dc1: n1-n4, dc2: n5-n8\" client-zones=\"dc1: c1, dc2: c2\" zone-delay=40ms \
         answer-within=118ms deadline=295ms client-timeout=590ms\n",
    );
    assert_eq!(new_cluster(2, 4, 3).document.run.get().script().setup, expected);
    for (count, nodes, replicas) in [(2, 1, 1), (3, 3, 2), (3, 6, 5)] {
        assert_eq!(misfit(&setup(&script(&new_cluster(count, nodes, replicas)))), None);
    }
}
