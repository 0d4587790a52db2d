/*
 * The replication of one partition on three brokers, for the model checker Spin.
 *
 * This model is a second opinion: it was written from the manual alone, without reading the product's code. Keep it
 * so, and change a rule here only when the manual changes. A name in square brackets is a section of
 * docs/internals/replication.md, unless it names another page. README.md lists what is abstracted or left out.
 *
 * The section Steps has all that can happen. Each d_step is indivisible, and any whose condition holds may come next.
 * There is no clock, so a timer may fire at any time. `Mistake(n)` is false except in the run of mistake n of runs.txt,
 * where it breaks a rule on purpose.
 */

/* ---- Settings: one compiled verifier serves all runs, and reads them from the variable SETTINGS ---- */

hidden byte mistake;
hidden byte flush;         /* flush.messages=1 */
hidden byte acksOne;       /* the producer asks for acks=1 instead of acks=all */
hidden byte minAcksAll;    /* min.acks=all */
hidden byte inDoubt;       /* the producer has no idempotence, so a replaced leader asks about its writes */
hidden byte pipelined;     /* fetches are pipelined */
hidden byte holdBack;      /* the high watermark may wait, as it does for a follower that is about to join */
hidden byte followerReads; /* followers learn the high watermark; otherwise theirs stays as old as can be */
hidden byte prompt;        /* brokers apply each image before anything else happens */
hidden byte untilBlackout; /* no fault or write follows a blackout */
hidden byte safetyOnly;    /* recovery is not checked */

/* How many faults of each kind may still happen, and how many in all. An operator's command counts as a fault. */
byte kills, powerCuts, blackouts, silences, lags, lostProposals, lateFetches, lateImages, skips;
byte moves, minChanges, reassignments;
byte faultsLeft;

#define Mistake(n) (mistake == n)

c_decl {
  static int setting(const char *name) {
    char word[40];
    const char *found;
    snprintf(word, sizeof word, " %s=", name);
    found = getenv("SETTINGS") ? strstr(getenv("SETTINGS"), word) : NULL;
    return found ? atoi(found + strlen(word)) : 0;
  }
}

/* ---- Sets of brokers, one bit for each ---- */

#define NOBODY 3
#define Only(b)     (1 << (b))
#define In(b, set)  (((set) >> (b)) & 1)
#define Minus(s, t) ((s) & (7 - (t)))
#define Size(set)   (In(0, set) + In(1, set) + In(2, set))
#define First(set)  (In(0, set) -> 0 : (In(1, set) -> 1 : (In(2, set) -> 2 : NOBODY)))
#define Next(b)     (((b) + 1) % 3)
#define Third(b)    (((b) + 2) % 3)
#define Min(x, y)   ((x) < (y) -> (x) : (y))

/* ---- Logs: a number with one byte for each of up to three records, the first record in the lowest byte ---- */

#define UNKNOWN 7 /* in place of an offset */
#define NewRecord(epoch, id) ((epoch) * 4 + (id))
#define At(log, offset)      (((log) >> (8 * (offset))) & 255)
#define EpochAt(log, offset) (At(log, offset) / 4)
#define Below(log, offset)   ((log) & ((1 << (8 * (offset))) - 1))
#define End(log)             (((log) > 0) + ((log) > 255) + ((log) > 65535))
#define EpochBefore(log, offset) ((offset) == 0 -> 0 : EpochAt(log, (offset) - 1))
#define LastEpoch(log)       EpochBefore(log, End(log))
#define Contains(log, start) (Below(log, End(start)) == (start))
#define SameBelow(x, y, offset) (At(x, (offset) - 1) != 0 && Below(x, offset) == Below(y, offset))
#define SharedEnd(x, y)      (SameBelow(x, y, 1) + SameBelow(x, y, 2) + SameBelow(x, y, 3))
#define NotAfter(log, offset, epoch) (At(log, offset) != 0 && EpochAt(log, offset) <= (epoch))

/* Where an epoch ends in a log, or else the next smaller one that the log has. */
#define EndOfEpoch(log, epoch) (NotAfter(log, 0, epoch) + NotAfter(log, 1, epoch) + NotAfter(log, 2, epoch))

/* ---- State ---- */

/* What brokers use of the metadata. */
typedef Image {
  unsigned leader : 2;
  unsigned leaderEpoch : 6;
  unsigned partitionEpoch : 6;
  unsigned replicas : 3;
  unsigned isr : 3;
  unsigned minIsr : 2; /* the value of min.insync.replicas that applies to this partition */
  unsigned fenced : 3;
  byte brokerEpoch[3]
}

/* The controller. Its decisions are committed at once, since the quorum is an assumption. */
Image metadata;
byte eligible, adding, removing;
byte lastLeader = NOBODY;
byte configuredMin; /* 0 if none is set */

/* An ISR change as the controller receives it. */
typedef Proposal {
  unsigned isr : 3;
  unsigned leaderEpoch : 6;
  unsigned partitionEpoch : 6;
  byte brokerEpoch[3]
}

/* The stages of a leader's proposal. In the last three, the controller's response is on its way. */
#define SETTLED  0
#define SENT     1
#define ACCEPTED 2
#define REFUSED  3
#define OUTDATED 4

/* The roles of a replica. It is idle while the partition has no leader, or is not assigned to its broker. */
#define IDLE     0
#define FOLLOWER 1
#define LEADER   2
#define DOWN     3

/* A response to a pipelined fetch. */
typedef Piece { byte record; unsigned offset : 2; unsigned highWatermark : 2 }

typedef Replica {
  int log;
  unsigned role : 2;
  unsigned highWatermark : 2;
  unsigned flushed : 2;     /* stays 0 without flush.messages=1 */
  unsigned lostPower : 1;   /* until the broker registers again */
  unsigned epochStart : 2;  /* of a leader */
  unsigned stage : 3;       /* of a leader's proposal */
  unsigned joining : 3;     /* the replicas that the unsettled proposal may add */
  unsigned unanswered : 1;  /* an earlier try of it had no answer */
  unsigned sendOffset : 3 = UNKNOWN; /* of a follower's pipelined session */
  Image image;
  Proposal proposal;
  byte fetchOffset[3] = UNKNOWN;     /* a leader's note of each follower's last fetch in this leader epoch */
  byte fetchBrokerEpoch[3];
  Piece piece[2]                     /* on their way to a follower */
}
Replica replica[3];

/* The network holds back at most one message of each kind, for any length of time. */
typedef Fetch { int log; byte follower = NOBODY; byte leader; byte leaderEpoch; byte brokerEpoch }
Fetch lateFetch;
Proposal lateProposal; /* none while its ISR is empty */
Image lateImage;
byte lateImageFor = NOBODY;

/* What the producer knows of a write. It has no promise after a timeout, a broken connection, or with acks=1. */
#define NO_PROMISE   0
#define WAITING      1
#define ACKNOWLEDGED 2
#define NOT_STORED   3
typedef Write { byte record; unsigned outcome : 2; unsigned offset : 2; unsigned broker : 2; unsigned deniedIn : 6 }
Write writes[3];
byte writesLeft;

/* History, which only the properties read. */
int committed;     /* all that has been below a leader's high watermark, less what a power failure has taken */
byte lossEpoch;    /* the leader epoch that began with the last election that was allowed to lose records */
byte copiesOwed;   /* the lowest min.insync.replicas so far, less one for each power failure of a broker */

/* Scratch values, which mean nothing between two steps. */
hidden byte i, w, turn, rounds, reach, knownEpoch, diverges, verdict, chosen, newIsr, unclean, oldEligible, changed;
hidden byte oldLeader, newEpoch, target, idleTurns;

#define Log(b)     replica[b].log
#define View(b)    replica[b].image
#define Up(b)      (replica[b].role != DOWN)
#define Leads(b)   (replica[b].role == LEADER)
#define LeadsIn(b, epoch) (Leads(b) && View(b).leaderEpoch == (epoch))
#define LeaderOf(b) View(b).leader
#define Durable(b) (flush && !Mistake(26) -> replica[b].flushed : End(Log(b)))

/* A property is named in Spin's verdict by the variable that is asserted. */
hidden byte eligible_have_committed, logs_agree, reads_stay, acknowledged_stay, errors_are_true, enough_copies;
hidden byte election_keeps_records, recovers;
#define Require(property, condition) property = (condition); assert(property)

inline CopyImage(to, from) {
  to.leader = from.leader; to.leaderEpoch = from.leaderEpoch; to.partitionEpoch = from.partitionEpoch;
  to.replicas = from.replicas; to.isr = from.isr; to.minIsr = from.minIsr; to.fenced = from.fenced;
  CopyBrokerEpochs(to, from)
}

inline CopyProposal(to, from) {
  to.isr = from.isr; to.leaderEpoch = from.leaderEpoch; to.partitionEpoch = from.partitionEpoch;
  CopyBrokerEpochs(to, from)
}

inline CopyBrokerEpochs(to, from) {
  to.brokerEpoch[0] = from.brokerEpoch[0]; to.brokerEpoch[1] = from.brokerEpoch[1];
  to.brokerEpoch[2] = from.brokerEpoch[2]
}

/* Unused fields are blanked, so that states which differ only in them count as one. */
hidden Image blank;

inline Conclude(id, result) {
  writes[id].outcome = result;
  writes[id].broker = 0;
  if :: writes[id].outcome == NO_PROMISE -> writes[id].record = 0; writes[id].offset = 0 :: else fi
}

/* ---- The controller's decisions ---- */

/* [min.insync.replicas] The setting, at most the number of replicas; without one, half of them, rounded up. */
#define MinIsrOf(set) (configuredMin == 0 -> (Size(set) + 1) / 2 : Min(configuredMin, Size(set)))

/* [controller.md, Leaders] The present leader, the first member of the ISR, or the first unfenced eligible replica. */
inline ChooseLeader() {
  if
  :: In(metadata.leader, newIsr)
  :: else ->
    if
    :: newIsr != 0 -> metadata.leader = First(newIsr)
    :: else ->
      metadata.leader = First(Minus(eligible, metadata.fenced));
      newIsr = Only(metadata.leader) & 7
    fi
  fi
}

/* [controller.md, Leaders] A reassignment ends when the added replicas are in sync, and enough of its target. */
inline EndReassignment() {
  target = Minus(metadata.replicas, removing);
  reach = (Mistake(21) -> newIsr | adding : newIsr);
  if
  :: (adding | removing) != 0 && Minus(adding, reach) == 0 && Size(reach & target) >= MinIsrOf(target) ->
    printf("  the reassignment ends\n");
    newEpoch = newEpoch || removing != 0;
    metadata.replicas = target; adding = 0; removing = 0;
    newIsr = newIsr & target; eligible = eligible & target;
    changed = true;
    ChooseLeader()
  :: else
  fi
}

/* A decision begins here, changes what it is about, and leaves the consequences to Decide. */
inline Consider() {
  newIsr = metadata.isr; oldLeader = metadata.leader; oldEligible = eligible; unclean = 0;
  changed = false; newEpoch = false
}

inline Decide() {
  /* [The ISR] Who leaves the ISR stays eligible, until it is large enough or the broker was stopped uncleanly. */
  eligible = Minus(eligible | metadata.isr, unclean);
  ChooseLeader();
  EndReassignment();
  reach = metadata.minIsr;
  metadata.minIsr = MinIsrOf(Minus(metadata.replicas, adding));
  copiesOwed = Min(copiesOwed, metadata.minIsr);
  if
  :: Size(newIsr) >= metadata.minIsr && !(Mistake(19) && metadata.minIsr < reach) -> eligible = 0
  :: else -> eligible = Minus(eligible, newIsr)
  fi;

  /* [Epochs] Partition epochs are compared only within a leader epoch, so here they begin again with each. */
  if
  :: metadata.leader != oldLeader || (newEpoch && !Mistake(25)) ->
    metadata.leaderEpoch++;
    metadata.partitionEpoch = 0;
    lastLeader = (metadata.leader != NOBODY -> NOBODY : (oldLeader != NOBODY -> oldLeader : lastLeader))
  :: else ->
    changed = changed || newIsr != metadata.isr || eligible != oldEligible;
    metadata.partitionEpoch = metadata.partitionEpoch + (changed && metadata.leader != NOBODY)
  fi;
  metadata.isr = newIsr;
  assert(metadata.leaderEpoch < 63 && metadata.partitionEpoch < 63); /* the width of the epochs, not a property */
  printf("  metadata: leader %d in epoch %d, ISR {%d%d%d}, ELR {%d%d%d}, min.insync.replicas %d\n",
    metadata.leader, metadata.leaderEpoch, In(0, newIsr), In(1, newIsr), In(2, newIsr),
    In(0, eligible), In(1, eligible), In(2, eligible), metadata.minIsr)
}

/* [controller.md, Brokers and Sweeps] A fenced broker leads nothing, and is in no ISR. */
inline Fence(b) {
  metadata.fenced = metadata.fenced | Only(b);
  newIsr = Minus(newIsr, Only(b))
}

inline Unfence(b) {
  printf("the controller unfences %d\n", b);
  Consider(); metadata.fenced = Minus(metadata.fenced, Only(b)); Decide()
}

/* [The ISR: Proposals, and "joins"] The epochs must be the present ones, and each member an unfenced replica. */
#define Current(p) \
  (p.leaderEpoch == metadata.leaderEpoch && (p.partitionEpoch == metadata.partitionEpoch || Mistake(5)))
#define Admissible(p, b) (!In(b, p.isr) || (In(b, metadata.replicas) \
  && (((p.brokerEpoch[b] == 0 || p.brokerEpoch[b] == metadata.brokerEpoch[b]) && !In(b, metadata.fenced)) \
    || Mistake(12))))

inline Judge(asked) {
  if
  :: Current(asked) ->
    if
    :: Admissible(asked, 0) && Admissible(asked, 1) && Admissible(asked, 2) ->
      verdict = ACCEPTED;
      Consider();
      newIsr = asked.isr;
      changed = !Mistake(28); /* also by an unchanged ISR */
      Decide()
    :: else -> verdict = REFUSED; printf("  refused\n")
    fi
  :: else -> verdict = OUTDATED; printf("  refused for its old epochs\n")
  fi
}

/*
 * [controller.md, After a power failure] With no replica in sync or eligible, the election waits for the last known
 * leader. The wait for the others may end at any time, so the choice is among those that are back.
 */
#define Back(b) (In(b, metadata.replicas) && Up(b) && !In(b, metadata.fenced))
#define MayElectByLogs(b) (lastLeader == b && eligible == 0 && Back(b))
#define Continues(x, y) (End(x) >= End(y) && EpochBefore(x, End(y)) == LastEpoch(y))
#define Rank(log) (LastEpoch(log) * 4 + End(log))

inline ElectByLogs() {
  chosen = lastLeader;
  for (i : 0 .. 2) {
    if
    :: !flush && !Mistake(15) && Back(i) && Continues(Log(i), Log(lastLeader)) && Rank(Log(i)) > Rank(Log(chosen)) ->
      chosen = i
    :: else
    fi
  }
  printf("the controller elects %d by the logs\n", chosen);
  Consider();
  newIsr = Only(chosen);
  Decide();
  if :: !flush -> AllowLoss() :: else fi
}

/*
 * This is the only place where committed records may be lost. One that a returned replica has must stay, unless the
 * chosen log has uncommitted records of a later epoch in its place. Mistake 24 is the promise without that exception.
 */
inline AllowLoss() {
  reach = SharedEnd(Log(chosen), committed);
  for (i : 0 .. 2) {
    Require(election_keeps_records, !Back(i) || SharedEnd(Log(i), committed) <= reach
      || (!Mistake(24) && End(Log(chosen)) > reach && LastEpoch(Log(chosen)) > LastEpoch(Log(i))))
  }
  committed = Below(committed, reach);
  lossEpoch = metadata.leaderEpoch;
  for (w : 0 .. 2) {
    if :: writes[w].outcome == ACKNOWLEDGED && writes[w].offset >= reach -> Conclude(w, NO_PROMISE) :: else fi
  }
  skip
}

/* ---- A leader ---- */

/* [The high watermark] The smallest log end in the maximal ISR, while the committed ISR is large enough. */
#define MaximalIsr(b) (Mistake(20) -> View(b).isr : View(b).isr | replica[b].joining)
#define Copied(b, f) \
  (!In(f, MaximalIsr(b)) -> 3 : (replica[b].fetchOffset[f] == UNKNOWN -> 0 : replica[b].fetchOffset[f]))
#define AllHaveMore(b) (Durable(b) > replica[b].highWatermark \
  && Copied(b, Next(b)) + Mistake(1) > replica[b].highWatermark \
  && Copied(b, Third(b)) + Mistake(1) > replica[b].highWatermark)
#define MayCommit(b) (Leads(b) && (Size(View(b).isr) >= View(b).minIsr || Mistake(10)) && AllHaveMore(b))

/* [Acknowledgement] A waiting write is answered when the high watermark passes it. */
inline CommitOne(b) {
  replica[b].highWatermark++;
  printf("  the high watermark of %d is %d\n", b, replica[b].highWatermark);
  if
  :: View(b).leaderEpoch >= lossEpoch && !Contains(committed, Below(Log(b), replica[b].highWatermark)) ->
    Require(reads_stay, Contains(Log(b), committed));
    committed = Below(Log(b), replica[b].highWatermark)
  :: else
  fi;
  w = At(Log(b), replica[b].highWatermark - 1) % 4;
  if
  :: writes[w].outcome == WAITING && writes[w].broker == b && writes[w].record / 4 == View(b).leaderEpoch ->
    Conclude(w, (View(b).leaderEpoch >= lossEpoch -> ACKNOWLEDGED : NO_PROMISE))
  :: else
  fi
}

inline Commit(b) {
  do
  :: !holdBack && MayCommit(b) -> CommitOne(b)
  :: else -> break
  od;
  skip
}

/* [Acknowledgement], [writes.md, Two settings] With min.acks=all, every write is treated as one with acks=all. */
#define Promised (!acksOne || minAcksAll)
#define TreatedAsAll (!acksOne || (minAcksAll && !Mistake(16)))
#define MayAppend(b) (writesLeft > 0 && Leads(b) && (!TreatedAsAll || Size(View(b).isr) >= View(b).minIsr))

inline Append(b) {
  writesLeft--;
  w = writesLeft;
  printf("%d appends record %d at offset %d in epoch %d\n", b, w, End(Log(b)), View(b).leaderEpoch);
  writes[w].record = NewRecord(View(b).leaderEpoch, w);
  writes[w].offset = End(Log(b));
  Log(b) = Log(b) | (writes[w].record << (8 * writes[w].offset));
  if
  :: TreatedAsAll && !Mistake(4) -> writes[w].outcome = WAITING; writes[w].broker = b
  :: else -> Conclude(w, (Promised -> ACKNOWLEDGED : NO_PROMISE))
  fi;
  Commit(b)
}

/* [The ISR, "joins"] The leader judges by the follower's last fetch, and by its own image of the brokers. */
#define MayPropose(b) (Leads(b) && replica[b].stage == SETTLED)
#define MayJoin(b, f) (In(f, Minus(View(b).replicas, View(b).isr | View(b).fenced)) \
  && replica[b].fetchOffset[f] != UNKNOWN \
  && replica[b].fetchOffset[f] >= replica[b].highWatermark \
  && (replica[b].fetchOffset[f] >= replica[b].epochStart || Mistake(9)) \
  && replica[b].fetchBrokerEpoch[f] == View(b).brokerEpoch[f] \
  && !(Mistake(14) && replica[b].fetchOffset[f] == End(Log(b))))

/* [The ISR: Proposals] Each follower is named with the broker epoch of its last fetch, or with none. */
inline Propose(b, members) {
  replica[b].proposal.isr = members;
  printf("%d proposes the ISR {%d%d%d}\n", b,
    In(0, replica[b].proposal.isr), In(1, replica[b].proposal.isr), In(2, replica[b].proposal.isr));
  replica[b].proposal.leaderEpoch = View(b).leaderEpoch;
  replica[b].proposal.partitionEpoch = View(b).partitionEpoch;
  for (i : 0 .. 2) {
    replica[b].proposal.brokerEpoch[i] = (i == b -> View(b).brokerEpoch[b] : replica[b].fetchBrokerEpoch[i])
  }
  replica[b].joining = replica[b].joining | Minus(replica[b].proposal.isr, View(b).isr);
  replica[b].stage = SENT
}

/* A try that is still on its way can arrive later. It is kept only if the controller might accept it. */
inline AbandonTry(b) {
  if
  :: replica[b].stage == SENT && lateProposal.isr == 0 && Current(replica[b].proposal) ->
    CopyProposal(lateProposal, replica[b].proposal)
  :: else
  fi
}

inline Settle(b) {
  replica[b].stage = SETTLED; replica[b].joining = 0; replica[b].unanswered = false;
  CopyProposal(replica[b].proposal, blank)
}

/*
 * [The ISR: Proposals] The response takes the place of the proposal. If replicas are eligible after the change, it
 * says OUTDATED, so that the leader gets this ISR only in an image, together with min.insync.replicas.
 */
inline AnswerProposal(b) {
  printf("the controller receives the proposal of %d\n", b);
  Judge(replica[b].proposal);
  if
  :: verdict == ACCEPTED && LeadsIn(b, metadata.leaderEpoch) && (eligible == 0 || Mistake(22)) ->
    replica[b].stage = ACCEPTED;
    replica[b].proposal.isr = metadata.isr;
    replica[b].proposal.partitionEpoch = metadata.partitionEpoch
  :: else -> replica[b].stage = (verdict == REFUSED -> REFUSED : OUTDATED)
  fi
}

inline LearnOfAcceptance(b) {
  printf("%d learns that its proposal was accepted\n", b);
  View(b).isr = replica[b].proposal.isr;
  View(b).partitionEpoch = replica[b].proposal.partitionEpoch;
  Settle(b);
  Commit(b)
}

/* After a try without an answer, a refusal settles nothing: the leader proposes the unchanged ISR. */
inline LearnOfRefusal(b) {
  printf("%d learns that its proposal was not done\n", b);
  if
  :: replica[b].unanswered && !Mistake(18) -> Propose(b, View(b).isr)
  :: else -> Settle(b); Commit(b)
  fi
}

/* [Truncation] The leader finds out whether the log of a fetch diverges from its own, and where. */
inline Compare(server, theirs) {
  reach = EndOfEpoch(Log(server), LastEpoch(theirs));
  knownEpoch = EpochBefore(Log(server), reach);
  diverges = (knownEpoch != LastEpoch(theirs) || reach < End(theirs))
}

/* [Acknowledgement] A fetch from an offset says "I have all below it". */
inline NoteFetch(server, client, offset, epoch) {
  replica[server].fetchOffset[client] = offset;
  replica[server].fetchBrokerEpoch[client] = epoch;
  Commit(server)
}

/*
 * [A change of leader] The old leader asks the leader of its image where the write's epoch ends. It has no answer yet
 * while the successor has the record above its high watermark.
 */
#define Successor(id) LeaderOf(writes[id].broker)
#define SuccessorHas(id) (EndOfEpoch(Log(Successor(id)), writes[id].record / 4) > writes[id].offset \
  && EpochBefore(Log(Successor(id)), EndOfEpoch(Log(Successor(id)), writes[id].record / 4)) == writes[id].record / 4)
#define SuccessorPassed(id) (replica[Successor(id)].highWatermark > writes[id].offset)
#define MayResolve(id) (writes[id].outcome == WAITING && Successor(id) != NOBODY \
  && View(writes[id].broker).leaderEpoch != writes[id].record / 4 \
  && LeadsIn(Successor(id), View(writes[id].broker).leaderEpoch) \
  && (!SuccessorHas(id) || SuccessorPassed(id) || Mistake(17)))

inline Resolve(id) {
  if
  :: (SuccessorHas(id) && !Mistake(17)) || (Mistake(29) && SuccessorPassed(id)) ->
    printf("%d acknowledges record %d, which its successor has committed\n", writes[id].broker, id);
    Conclude(id, (View(writes[id].broker).leaderEpoch >= lossEpoch -> ACKNOWLEDGED : NO_PROMISE))
  :: else ->
    printf("%d fails record %d\n", writes[id].broker, id);
    writes[id].deniedIn = View(writes[id].broker).leaderEpoch;
    Conclude(id, NOT_STORED)
  fi
}

inline GiveUpWrites(b) {
  for (w : 0 .. 2) {
    if :: writes[w].outcome == WAITING && writes[w].broker == b -> Conclude(w, NO_PROMISE) :: else fi
  }
  skip
}

/* ---- A follower ---- */

inline Truncate(b, offset) {
  Log(b) = Below(Log(b), offset);
  replica[b].highWatermark = Min(replica[b].highWatermark, End(Log(b)));
  replica[b].flushed = Min(replica[b].flushed, End(Log(b)))
}

/* [Epochs] A leader serves only the replicas that fetch in its own epoch. */
#define Serves(l, f, epoch) (LeadsIn(l, epoch) && In(f, View(l).replicas))
#define Connected(b) (replica[b].role == FOLLOWER && Serves(LeaderOf(b), b, View(b).leaderEpoch))
#define Reported(b) (replica[LeaderOf(b)].fetchOffset[b] == End(Log(b)) \
  && replica[LeaderOf(b)].fetchBrokerEpoch[b] == metadata.brokerEpoch[b])

/* [Acknowledgement] With flush.messages=1, a follower fetches again only after its flush. */
#define MayFetch(b) (Connected(b) && Durable(b) == End(Log(b)))
#define HasNews(b) (!Reported(b) || (pipelined && replica[b].sendOffset == UNKNOWN))

/* [Truncation] Cut at the smaller end of the leader's epoch, or at the end of the own next smaller one. */
inline SendFetch(b) {
  printf("%d fetches from %d at offset %d\n", b, LeaderOf(b), End(Log(b)));
  Compare(LeaderOf(b), Log(b));
  if
  :: diverges && !Mistake(2) ->
    i = EndOfEpoch(Log(b), knownEpoch);
    if
    :: EpochBefore(Log(b), i) == knownEpoch -> i = Min(i, reach)
    :: else -> i = (Mistake(3) -> reach : i); diverges = !Mistake(3)
    fi;
    printf("  and truncates at offset %d\n", i);
    Truncate(b, i)
  :: else -> diverges = false
  fi;
  if
  :: !diverges ->
    replica[b].sendOffset = (pipelined && replica[b].sendOffset == UNKNOWN -> End(Log(b)) : replica[b].sendOffset);
    NoteFetch(LeaderOf(b), b, End(Log(b)), metadata.brokerEpoch[b])
  :: else
  fi
}

inline LearnHighWatermark(b, offset) {
  i = Min(offset, End(Log(b)));
  replica[b].highWatermark = (followerReads && i > replica[b].highWatermark -> i : replica[b].highWatermark)
}

/* [Fetching] The response to a plain fetch has some of the next records, or only a new high watermark. */
#define MayCopy(b, count) (!pipelined && End(Log(b)) + count <= End(Log(LeaderOf(b))))
#define MayLearn(b) \
  (followerReads && replica[b].highWatermark < Min(replica[LeaderOf(b)].highWatermark, End(Log(b))))

inline Copy(b, count) {
  i = End(Log(b));
  printf("%d receives %d records, and the high watermark %d\n", b, count, replica[LeaderOf(b)].highWatermark);
  Log(b) = Log(b) | (Below(Log(LeaderOf(b)), i + count) - Below(Log(LeaderOf(b)), i));
  LearnHighWatermark(b, replica[LeaderOf(b)].highWatermark)
}

/* [Pipelined fetches] The leader sends from the session's send offset. Only the fetch offset counts as replicated. */
#define MaySendPiece(b) \
  (Connected(b) && replica[b].sendOffset < End(Log(LeaderOf(b))) && replica[b].piece[1].record == 0)

inline SendPiece(b) {
  printf("%d sends the piece at offset %d to %d\n", LeaderOf(b), replica[b].sendOffset, b);
  i = (replica[b].piece[0].record != 0);
  replica[b].piece[i].record = At(Log(LeaderOf(b)), replica[b].sendOffset);
  replica[b].piece[i].offset = replica[b].sendOffset;
  replica[b].piece[i].highWatermark = (followerReads -> replica[LeaderOf(b)].highWatermark : 0);
  replica[b].sendOffset++;
  if :: Mistake(13) -> NoteFetch(LeaderOf(b), b, replica[b].sendOffset, metadata.brokerEpoch[b]) :: else fi
}

inline DropPiece(b) {
  replica[b].piece[0].record = replica[b].piece[1].record;
  replica[b].piece[0].offset = replica[b].piece[1].offset;
  replica[b].piece[0].highWatermark = replica[b].piece[1].highWatermark;
  replica[b].piece[1].record = 0; replica[b].piece[1].offset = 0; replica[b].piece[1].highWatermark = 0
}

inline ResetSession(b) {
  DropPiece(b); DropPiece(b);
  replica[b].sendOffset = UNKNOWN
}

/* A piece is applied only where the log ends. Otherwise, or if the follower has skipped the last, it begins anew. */
#define AwaitsPiece(b) (replica[b].sendOffset != UNKNOWN && replica[b].sendOffset > End(Log(b)))

inline ReceivePiece(b) {
  if
  :: replica[b].piece[0].record != 0 && replica[b].piece[0].offset == End(Log(b)) ->
    printf("%d appends the piece at offset %d\n", b, End(Log(b)));
    Log(b) = Log(b) | (replica[b].piece[0].record << (8 * replica[b].piece[0].offset));
    LearnHighWatermark(b, replica[b].piece[0].highWatermark);
    DropPiece(b)
  :: else -> printf("%d begins its session anew\n", b); ResetSession(b)
  fi
}

/* ---- Images, stops and starts ---- */

/* A leader uses all of an image. The others use only who leads in which epoch, and whether they are a replica. */
#define Differs(b, field) (View(b).field != metadata.field)
#define ImageIsOld(b) (Differs(b, leaderEpoch) || In(b, View(b).replicas) != In(b, metadata.replicas) \
  || (Leads(b) && (Differs(b, partitionEpoch) || Differs(b, replicas) || Differs(b, minIsr) || Differs(b, fenced) \
    || Differs(b, brokerEpoch[0]) || Differs(b, brokerEpoch[1]) || Differs(b, brokerEpoch[2]))))
#define Clings(b) (Mistake(6) && Leads(b) && !In(b, metadata.isr) && metadata.leader != NOBODY)

inline LeaveRole(b) {
  Settle(b);
  for (i : 0 .. 2) { replica[b].fetchOffset[i] = UNKNOWN; replica[b].fetchBrokerEpoch[i] = 0 }
  ResetSession(b);
  replica[b].epochStart = 0;
  CopyImage(View(b), blank)
}

/* [min.insync.replicas] A leader never combines the ISR of one image with a lower value from another. */
#define HasNewState(b, new) (new.leaderEpoch != View(b).leaderEpoch || new.partitionEpoch > View(b).partitionEpoch)

inline ApplyImage(b, new) {
  printf("%d applies an image: leader %d in epoch %d\n", b, new.leader, new.leaderEpoch);
  if
  :: Mistake(30) && Leads(b) && new.minIsr < View(b).minIsr && HasNewState(b, new) ->
    View(b).minIsr = new.minIsr; Commit(b)
  :: else
  fi;
  if
  :: LeadsIn(b, new.leaderEpoch) -> KeepLeading(b, new)
  :: else -> TakeRole(b, new)
  fi;
  Commit(b)
}

/* [The ISR: Proposals] A later image settles a proposal. An earlier one does not undo the ISR of a response. */
inline KeepLeading(b, new) {
  if
  :: new.partitionEpoch > View(b).partitionEpoch ->
    AbandonTry(b); Settle(b);
    View(b).isr = new.isr; View(b).partitionEpoch = new.partitionEpoch
  :: else
  fi;
  View(b).replicas = new.replicas; View(b).minIsr = new.minIsr; View(b).fenced = new.fenced;
  CopyBrokerEpochs(View(b), new)
}

/* [The high watermark] A new leader keeps its own, and counts a follower only after it has fetched in the new epoch. */
inline TakeRole(b, new) {
  chosen = (Mistake(7) && Leads(b) && In(b, new.fenced) -> b : new.leader);
  LeaveRole(b);
  if
  :: !inDoubt -> GiveUpWrites(b) /* [A change of leader] Batches of idempotent producers fail at once. */
  :: else
  fi;
  if
  :: chosen == b ->
    replica[b].role = LEADER;
    replica[b].epochStart = End(Log(b));
    CopyImage(View(b), new)
  :: else ->
    replica[b].role = (In(b, new.replicas) && chosen != NOBODY -> FOLLOWER : IDLE);
    View(b).leader = chosen; View(b).leaderEpoch = new.leaderEpoch; View(b).replicas = new.replicas & Only(b);
    if
    :: !In(b, new.replicas) -> Truncate(b, 0) /* a replica that has moved away is deleted */
    :: Mistake(2) && replica[b].role == FOLLOWER -> Truncate(b, replica[b].highWatermark)
    :: else
    fi
  fi
}

inline DropLateImage() {
  lateImageFor = NOBODY; CopyImage(lateImage, blank)
}

inline Flush(b) {
  printf("%d flushes\n", b);
  replica[b].flushed = End(Log(b));
  Commit(b)
}

/* [The ISR: Unclean stops] A killed process keeps its log. Its stored high watermark is as old as can be. */
inline Stop(b) {
  LeaveRole(b);
  GiveUpWrites(b);
  replica[b].role = DOWN;
  replica[b].highWatermark = 0;
  if :: lateImageFor == b -> DropLateImage() :: else fi
}

inline CutPower(b) {
  Stop(b);
  copiesOwed = (copiesOwed > 0 && !replica[b].lostPower -> copiesOwed - 1 : copiesOwed);
  replica[b].lostPower = true
}

/* A power failure may take any of the last records that were not flushed. That shows when the broker starts. */
#define MayLoseFrom(b, offset) (replica[b].lostPower && replica[b].flushed <= offset && offset < End(Log(b)))

/* [controller.md, Brokers] It registers as fenced. [Epochs] It uses no image from before its registration. */
inline Register(b) {
  printf("%d starts with %d records, and registers\n", b, End(Log(b)));
  replica[b].role = IDLE;
  if :: Mistake(8) -> TakeRole(b, metadata) :: else fi;
  Consider();
  Fence(b);
  metadata.brokerEpoch[b]++;
  unclean = (replica[b].lostPower && !Mistake(11) -> Only(b) : 0);
  replica[b].lostPower = false;
  Decide();
  if :: !Mistake(8) -> TakeRole(b, metadata) :: else fi
}

/* ---- Steps ---- */

/* All that happens around broker b without a fault or a new write, as conditions and actions. It is used twice. */
#define Work(Step, b) \
  Step(!Up(b), Register(b)) \
  Step(Up(b) && In(b, metadata.fenced), Unfence(b)) \
  Step(MayElectByLogs(b), ElectByLogs()) \
  Step(lateImageFor == b, ApplyImage(b, lateImage); DropLateImage()) \
  Step(Up(b) && lateImageFor != b && ImageIsOld(b) && !Clings(b), ApplyImage(b, metadata)) \
  Step(Up(b) && Durable(b) < End(Log(b)), Flush(b)) \
  Step(holdBack && MayCommit(b), CommitOne(b)) \
  Step(replica[b].stage == SENT, AnswerProposal(b)) \
  Step(replica[b].stage == ACCEPTED, LearnOfAcceptance(b)) \
  Step(replica[b].stage == REFUSED, LearnOfRefusal(b)) \
  Step(MayPropose(b) && MayJoin(b, Next(b)) && MayJoin(b, Third(b)), Propose(b, 7)) \
  Step(MayPropose(b) && MayJoin(b, Next(b)), Propose(b, View(b).isr | Only(Next(b)))) \
  Step(MayPropose(b) && MayJoin(b, Third(b)), Propose(b, View(b).isr | Only(Third(b)))) \
  Step(AwaitsPiece(b), ReceivePiece(b)) \
  Step(MayFetch(b) && HasNews(b), SendFetch(b)) \
  Step(pipelined && MaySendPiece(b), SendPiece(b)) \
  Step(Connected(b) && Reported(b) && MayCopy(b, 3), Copy(b, 3)) \
  Step(Connected(b) && Reported(b) && MayCopy(b, 2), Copy(b, 2)) \
  Step(Connected(b) && Reported(b) && MayCopy(b, 1), Copy(b, 1)) \
  Step(Connected(b) && Reported(b) && MayLearn(b), Copy(b, 0)) \
  Step(inDoubt && writes[0].broker == b && MayResolve(0), Resolve(0)) \
  Step(inDoubt && writes[1].broker == b && MayResolve(1), Resolve(1)) \
  Step(inDoubt && writes[2].broker == b && MayResolve(2), Resolve(2))

#define AsStep(condition, action) :: d_step { condition -> action }

#define May(kind) (kind > 0 && faultsLeft > 0)

inline Spend(kind) {
  kind--; faultsLeft--;
  if :: faultsLeft == 0 -> EndFaults() :: else fi
}

inline EndFaults() {
  kills = 0; powerCuts = 0; blackouts = 0; silences = 0; lags = 0; lostProposals = 0; lateFetches = 0; lateImages = 0;
  skips = 0; moves = 0; minChanges = 0; reassignments = 0; faultsLeft = 0
}

/* [The ISR] Whether a member is overdue depends on time, so any follower may be proposed out. */
#define MayRemove(b, set) (May(lags) && MayPropose(b) && Minus(set, View(b).isr) == 0)

inline Remove(b, set) {
  Spend(lags);
  Propose(b, Minus(View(b).isr, set))
}

#define MustApply(b) (prompt && Up(b) && ImageIsOld(b))
#define Unhurried (!MustApply(0) && !MustApply(1) && !MustApply(2))

/* With prompt images, this process goes before the three that follow. */
proctype Courier() {
  do
  :: d_step { !Unhurried -> turn = (MustApply(0) -> 0 : (MustApply(1) -> 1 : 2)); ApplyImage(turn, metadata) }
  od
}

proctype Broker(byte me) provided (Unhurried) {
  do
  Work(AsStep, me)
  :: d_step { MayAppend(me) -> Append(me) }

  /* The end of a broker's session is a fault only if its process still runs. */
  :: d_step { !In(me, metadata.fenced) && (!Up(me) || May(silences)) ->
       if :: Up(me) -> Spend(silences) :: else fi;
       printf("the controller fences %d\n", me);
       Consider(); Fence(me); Decide() }
  :: d_step { May(kills) && Up(me) -> Spend(kills); printf("%d is killed\n", me); Stop(me) }
  :: d_step { May(powerCuts) && !replica[me].lostPower ->
       Spend(powerCuts); printf("%d loses power\n", me); CutPower(me) }
  :: atomic { /* a start without the records that the power failure has taken */
       if
       :: d_step { MayLoseFrom(me, 0) -> Truncate(me, 0) }
       :: d_step { MayLoseFrom(me, 1) -> Truncate(me, 1) }
       :: d_step { MayLoseFrom(me, 2) -> Truncate(me, 2) }
       fi;
       d_step { Register(me) } }
  :: d_step { May(moves) && In(me, metadata.isr) && metadata.leader != me ->
       Spend(moves);
       printf("the leadership is moved to %d\n", me);
       Consider(); metadata.leader = me; Decide() }

  :: d_step { MayRemove(me, Only(Next(me))) -> Remove(me, Only(Next(me))) }
  :: d_step { MayRemove(me, Only(Third(me))) -> Remove(me, Only(Third(me))) }
  :: d_step { MayRemove(me, 7 - Only(me)) -> Remove(me, 7 - Only(me)) }

  /* [The ISR: Proposals] Without an answer a proposal is sent again. One that reaches no controller is not done. */
  :: d_step { May(lostProposals) && replica[me].stage == SENT && lateProposal.isr == 0 ->
       Spend(lostProposals);
       printf("%d has no answer, and sends its proposal again\n", me);
       AbandonTry(me); replica[me].unanswered = true }
  :: d_step { May(lostProposals) && replica[me].stage == ACCEPTED ->
       Spend(lostProposals);
       printf("%d has lost the response, and its next try is refused for its old epochs\n", me);
       replica[me].stage = OUTDATED }
  :: d_step { May(lostProposals) && replica[me].stage == SENT ->
       Spend(lostProposals);
       printf("the proposal of %d reaches no active controller\n", me);
       replica[me].stage = REFUSED }

  :: d_step { May(skips) && replica[me].piece[0].record != 0 ->
       Spend(skips); printf("%d is suspended, and skips a piece\n", me); DropPiece(me) }
  :: d_step { May(lateFetches) && lateFetch.follower == NOBODY && MayFetch(me) ->
       Spend(lateFetches);
       printf("a fetch of %d from offset %d is held up\n", me, End(Log(me)));
       lateFetch.follower = me; lateFetch.leader = LeaderOf(me); lateFetch.log = Log(me);
       lateFetch.leaderEpoch = View(me).leaderEpoch; lateFetch.brokerEpoch = metadata.brokerEpoch[me] }

  /* A broker's image can always be old. With this fault, even the next one is old when it arrives. */
  :: d_step { May(lateImages) && lateImageFor == NOBODY && Up(me) && ImageIsOld(me) ->
       Spend(lateImages);
       printf("an image for %d is held up\n", me);
       lateImageFor = me; CopyImage(lateImage, metadata) }
  od
}

proctype Network() provided (Unhurried) {
  do
  :: d_step { lateProposal.isr != 0 ->
       printf("the controller receives the late proposal\n");
       Judge(lateProposal);
       CopyProposal(lateProposal, blank) }

  /* [Epochs] A leader ignores a fetch if it has seen a later process of that follower. Nobody reads the response. */
  :: d_step { lateFetch.follower != NOBODY ->
       printf("the late fetch of %d arrives\n", lateFetch.follower);
       Compare(lateFetch.leader, lateFetch.log);
       if
       :: Serves(lateFetch.leader, lateFetch.follower, lateFetch.leaderEpoch) && !diverges &&
          (lateFetch.brokerEpoch >= replica[lateFetch.leader].fetchBrokerEpoch[lateFetch.follower] || Mistake(27)) ->
         NoteFetch(lateFetch.leader, lateFetch.follower, End(lateFetch.log), lateFetch.brokerEpoch)
       :: else
       fi;
       lateFetch.follower = NOBODY; lateFetch.leader = 0; lateFetch.log = 0;
       lateFetch.leaderEpoch = 0; lateFetch.brokerEpoch = 0 }
  od
}

proctype Operator() provided (Unhurried) {
  byte value;
  do
  :: d_step { May(blackouts) ->
       Spend(blackouts);
       printf("the power fails everywhere\n");
       for (turn : 0 .. 2) { CutPower(turn) }
       if :: untilBlackout -> EndFaults(); writesLeft = 0 :: else fi }
  :: atomic { May(minChanges) ->
       if
       :: configuredMin != 1 -> value = 1
       :: configuredMin != 2 -> value = 2
       :: configuredMin != 3 -> value = 3
       fi;
       d_step {
         Spend(minChanges);
         printf("min.insync.replicas is set to %d\n", value);
         Consider(); configuredMin = value; Decide();
         value = 0 } }

  /* [controller.md, Leaders] A reassignment may replace a running one. That is also how one is cancelled. */
  :: atomic { May(reassignments) ->
       select (value : 1 .. 6);
       d_step {
         value = value + (value >= Minus(metadata.replicas, removing)); /* any target but the present one */
         Spend(reassignments);
         printf("the partition is reassigned to {%d%d%d}\n", In(0, value), In(1, value), In(2, value));
         Consider();
         target = Minus(adding, value | metadata.isr | eligible | (Only(lastLeader) & 7)); /* these go at once */
         metadata.replicas = Minus(metadata.replicas, target); newEpoch = (target != 0);
         adding = (adding & value) | Minus(value, metadata.replicas); removing = Minus(metadata.replicas, value);
         metadata.replicas = metadata.replicas | value;
         changed = true;
         Decide();
         value = 0 } }
  od
}

/* ---- Properties ---- */

/* The replicas that may be elected. The controller cannot know of a power failure until the broker registers again. */
#define Trusted(b) (In(b, metadata.isr | eligible) && !replica[b].lostPower)
#define Stores(log, id) (At(log, writes[id].offset) == writes[id].record)
#define HasDenied(b, id) (LeadsIn(b, writes[id].deniedIn) && Stores(Log(b), id))
#define AgreeAt(x, y, offset) \
  (At(x, offset) == 0 || EpochAt(x, offset) != EpochAt(y, offset) || SameBelow(x, y, offset + 1))

inline CheckInvariants() {
  for (i : 0 .. 2) {
    /* [controller.md, Leaders] Every member of the ISR and every eligible replica has all committed records. */
    Require(eligible_have_committed, !Trusted(i) || Contains(Log(i), committed));

    /* [Truncation] Two logs with the same epoch at an offset are equal up to there. */
    Require(logs_agree,
      AgreeAt(Log(i), Log(Next(i)), 0) && AgreeAt(Log(i), Log(Next(i)), 1) && AgreeAt(Log(i), Log(Next(i)), 2));

    /* [Fetching] What consumers can read on any replica is committed. CommitOne checks that it never changes. */
    Require(reads_stay, lossEpoch > 0 || Contains(committed, Below(Log(i), replica[i].highWatermark)));

    /* [writes.md, What acks promises] An acknowledged record is committed, at its offset. */
    Require(acknowledged_stay, writes[i].outcome != ACKNOWLEDGED || Stores(committed, i));

    /* [A change of leader] The successor lacks a failed write. Mistake 23 promises that of all later leaders. */
    Require(errors_are_true, writes[i].outcome != NOT_STORED
      || !(HasDenied(0, i) || HasDenied(1, i) || HasDenied(2, i) || (Mistake(23) && Stores(committed, i))))
  }

  /* [replicas.md, Durability] Committed records survive the loss of min.insync.replicas - 1 brokers. */
  Require(enough_copies, Trusted(0) + Trusted(1) + Trusted(2) >= copiesOwed)
}

/* All replicas are in sync with a leader that has committed its whole log, and every write has its response. */
#define CaughtUp(b) (!In(b, metadata.replicas) || (Up(b) && !ImageIsOld(b) \
  && Log(b) == Log(metadata.leader) && (!followerReads || replica[b].highWatermark == End(Log(b)))))
#define Recovered (metadata.isr == metadata.replicas && (adding | removing) == 0 && MayPropose(metadata.leader) \
  && replica[metadata.leader].highWatermark == End(Log(metadata.leader)) && CaughtUp(0) && CaughtUp(1) && CaughtUp(2) \
  && writes[0].outcome != WAITING && writes[1].outcome != WAITING && writes[2].outcome != WAITING)

/*
 * Without further faults or writes, the brokers take turns, each with the first step of Work that it can take. They
 * must come to rest, and have recovered then. One such schedule from each state shows that recovery can be reached.
 */
#define AsTurn(condition, action) :: condition -> idleTurns = 0; action

inline CheckRecovery() {
  printf("faults and writes end\n");
  EndFaults(); writesLeft = 0;
  turn = 0; rounds = 0; idleTurns = 0;
  do
  :: idleTurns < 3 && rounds < 200 ->
    if
    Work(AsTurn, turn)
    :: else -> idleTurns++
    fi;
    turn = Next(turn); rounds++
  :: else -> break
  od;
  Require(recovers, idleTurns == 3 && Recovered)
}

/* This step is possible in every state, so the search takes it from each. */
proctype Properties() {
  do
  :: d_step {
       CheckInvariants();
       if :: !safetyOnly -> CheckRecovery() :: else fi }
  od
}

/* At first broker 0 leads an empty partition, and all of its replicas are in sync. */
init {
  atomic {
    c_code {
      now.writesLeft = setting("writes"); now.faultsLeft = setting("faults"); now.configuredMin = setting("min");
      now.metadata.replicas = (1 << setting("replicas")) - 1;
      mistake = setting("mistake"); flush = setting("flush"); acksOne = setting("acks-1");
      minAcksAll = setting("min-acks"); inDoubt = setting("in-doubt"); pipelined = setting("pipelined");
      holdBack = setting("hold-back"); followerReads = setting("follower-reads");
      prompt = setting("prompt-images"); untilBlackout = setting("until-blackout"); safetyOnly = setting("safety-only");
      now.kills = setting("kill"); now.powerCuts = setting("power"); now.blackouts = setting("blackout");
      now.silences = setting("silence"); now.lags = setting("lag"); now.lostProposals = setting("lost-proposal");
      now.lateFetches = setting("late-fetch"); now.lateImages = setting("late-image"); now.skips = setting("skip");
      now.moves = setting("move"); now.minChanges = setting("set-min"); now.reassignments = setting("reassign");
    };
    d_step {
      assert(writesLeft <= 3 && metadata.replicas != 0);
      metadata.isr = metadata.replicas;
      metadata.leaderEpoch = 1;
      metadata.minIsr = MinIsrOf(metadata.replicas);
      copiesOwed = metadata.minIsr;
      for (turn : 0 .. 2) { metadata.brokerEpoch[turn] = 1 }
      for (turn : 0 .. 2) { TakeRole(turn, metadata) }
      skip
    };
    run Broker(0); run Broker(1); run Broker(2); run Courier(); run Network(); run Operator(); run Properties()
  }
}
