// An empty cluster in three data centres, each with three replicas and a client.
export const THREE_DATA_CENTRES = `dynamo 1
setup textbook nodes=9 n=9 r=2 w=2 mode=local-quorum zones="east: n1 n4 n7, west: n2 n5 n8, south: n3 n6 n9" \
client-zones="east: c1, west: c2, south: c3" zone-delay=30ms answer-within=98ms deadline=245ms client-timeout=490ms
`;
