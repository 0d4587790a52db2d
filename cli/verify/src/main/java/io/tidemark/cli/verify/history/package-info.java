/**
 * The history of a run: everything that its clients did, as files of JSON lines that a program or a person can read
 * long after the clients have ended.
 *
 * <p>Each process writes a file of its own, whose name ends in {@code .jsonl}, into the directory of the run. A client
 * has a line that describes it. An operation has a line when it begins and one when it ends; the lines of several
 * clients alternate. An operation without a second line was still running when its process died, so its result is
 * unknown. Times are nanoseconds of the machine's monotonic clock, which all processes of one machine share.
 *
 * <pre>
 * {"client":"writer-1","number":7,"idempotent":true,"acks":-1,"committed":false,"group":""}
 * {"begin":1,"client":7,"at":81000,"kind":"send","steps":[{"send":"orders-0","value":7696581394433}]}
 * {"end":1,"at":83000,"result":"ok","steps":[{"send":"orders-0","value":7696581394433,"offset":12}]}
 * </pre>
 *
 * <p>The beginning of an operation names every record that it may send. A record that was read without being named is
 * therefore one that nobody has sent.
 *
 * <p>The writer may be called on any thread. {@link io.tidemark.cli.verify.history.HistoryReader} calls its visitor on
 * the thread that called it, with the operations of all processes in the order of time.
 */
@NullMarked
package io.tidemark.cli.verify.history;

import org.jspecify.annotations.NullMarked;
