// Every sentence of the article about a figure, with its evidence. Each figure has one entry for its
// start, and one for each button. The evidence is matched against the labels and the text of the
// figure, its transcript, and the results of its requests.

const stores = (node, version) => new RegExp(`^${node}: .*stores version ${version}`, "m");
const isDown = (node) => new RegExp(`^${node}: down`, "m");
const isUp = (node) => new RegExp(`^${node}: up`, "m");
const isEmpty = (node) => new RegExp(`^${node}: up(?!.*stores)`, "m");
const REPLICAS = ["n1", "n2", "n3"];
const FALLBACKS = ["n4", "n5"];
const HINT_FOR_N3 = /^n4: .*stores hints for n3/m;

export const CLAIMS = {
  outage: [
    {
      "A client, c1, stored the basket milk on three of these five machines.": [/c1.1 writes basket = "milk". Put succeeded/, ...FALLBACKS.map(isEmpty)],
      "Five nodes form a ring, and n1, n2 and n3 store milk.": [/^5 nodes$/m, ...REPLICAS.map((node) => stores(node, "A"))],
    },
    {},
    { "Crash just those three, and the write still succeeds, although every machine that held the basket is down.": [/^put ok: milk, tea$/m, ...REPLICAS.map(isDown)] },
    {},
  ],
  ring: [
    {
      "Each node has 1 token on the ring.": [/ tokens=1 /, /^(?!.*positions=even)/s],
      "Keys lie around a ring that five nodes divide among them.": [/(^n\d: up; \d+ keys of a small sample; owns \d+% of the ring\n){5}/m],
    },
    { "With one token each, the new node takes keys from n4, and nothing else moves.": [/n6 got \d+ keys from n4\. Nothing else moved/] },
    // With 128 tokens.
    { "Choose 128, and the keys spread more evenly.": [/ tokens=128 /, /(^n\d: up; (1[5-9]|2\d|3[0-2]) keys of a small sample; owns (1[7-9]|2[0-3])% of the ring\n){5}/m] },
    { "A newcomer then takes a little from everyone.": [/n6 got \d+ keys from 5 nodes/] },
  ],
  quorum: [
    {
      "With N = 3, R = 2 and W = 2, n3 missed a write.": [/ n=3 r=2 w=2 /, /^n3: up.*stale/m],
      "n1 and n2 store milk and tea, while n3 has only milk.": [stores("n1", "B"), stores("n2", "B"), stores("n3", "A")],
    },
    {},
    {
      "On the suggested path, with R = W = 2, the read finds milk on n3 and milk, tea on n2.": [/replied to the get: n2, n3/, /n3 updates its own stale replica/],
      "It returns the newer version, and stores that on n3 too.": [/^get ok: milk, tea$/m, stores("n3", "B")],
    },
    {},
    {
      "That path ends with two replicas down, so its write times out, although three nodes are healthy.":
        [/^put unknown/m, /Timed out: 1 of 2/, isDown("n1"), isDown("n2"), ...["n3", ...FALLBACKS].map(isUp)],
      "The jam stays on n3, because a failed write is not rolled back.": [stores("n3", "C")],
    },
  ],
  hint: [
    {
      "n3 was down for a write, so n4 took a hint for it.": [isDown("n3"), HINT_FOR_N3],
      "n1 and n2 store milk, and n4 stores it in place of n3.": [stores("n1", "A"), stores("n2", "A"), HINT_FOR_N3],
    },
    {},
    { "On the suggested path, two replicas are down again, but the write succeeds.": [/^put ok: milk, tea$/m, isDown("n2"), isDown("n3")] },
    {
      "When they return, the fallbacks deliver milk, tea and delete their copies.":
        [/Handoff complete/, stores("n2", "B"), stores("n3", "B"), ...FALLBACKS.map(isEmpty)],
    },
    {},
  ],
  stale: [
    {
      "A network partition has cut off n3 and n4, but c1 reaches both sides.": [/both sides/, /n1, n2 and n5 on one side, n3 and n4 on the other/],
      "Both sides of the partition have a replica with milk.": [/version A; Side 1/, /version A; Side 2/],
    },
    {},
    { "Both requests succeed, yet the read returns only milk.": [/^put ok: milk, tea\nget ok: milk$/m, /c1 gets A and misses B/] },
  ],
  siblings: [
    {
      "milk, tea [n1:1] The original, written through n1.": [/n1 -> c1 +put-reply c1.1 ok, context \[n1:1\]/],
      "milk, tea, jam [n1:2] Replaces A, again through n1.": [/n1 -> c1 +put-reply c1.2 ok, context \[n1:2\]/],
      "milk [n1:1, n3:1] Replaces A through n3, unaware of B.": [/n3 -> c2 +put-reply c2.2 ok, context \[n1:1,? n3:1\]/],
      "c1 added jam, while c2 removed the tea.":
        [/c1.1 put basket "milk, tea"/, /c1.2 writes basket = "milk, tea, jam". Put succeeded/, /c2.2 writes basket = "milk". Put succeeded/],
      "Two versions descend from the same basket, one on each side of a partition.": [/C conflicts with B/, /version B; Side 1/, /version C; Side 2/],
    },
    {},
    { "The read returns the siblings milk, tea, jam and milk.": [/^get ok: milk, tea, jam \| milk$/m] },
    // After the merge.
    {
      "Your merge carries the context of both, so it replaces both.": REPLICAS.map((node) => stores(node, "D")),
      "The union keeps the jam, but also brings back the tea.": [/^put ok: milk, tea, jam$/m],
    },
  ],
  merkle: [
    {
      "n3 has missed one write, and no hint exists.": [stores("n1", "B"), stores("n3", "A"), /^(?!.*stores hints)/s],
      "The Merkle trees of n1 and n3 have different roots.": [/n1: \w+ ≠ n3: \w+\. The roots differ/],
    },
    {
      "Only one branch differs, so the nodes skip 51 of the range’s 59 keys.": [/1 branch differs\. 51 keys skipped/, /1 stale key in (this tree’s 59|59 shared) keys/],
      "That branch leads to the basket, and n3 receives milk, tea.": [/basket ≠/, /n3\. repaired\. B: milk, tea/],
    },
  ],
  gossip: [
    {
      "The arrows show how everyone learned of n8, starting from n1.": [/“n8 /, /^n1: up; started it/m],
      "All eight nodes know of the change.": [/8 of 8 know/],
    },
    { "Nodes that have heard pass it on, until all nine know.": [/^n5: up; started it/m, /random pairs reached every node/, /9 of 9 know/] },
  ],
};
