/**
 * Delivers the dead letters of a share group (KIP-1191) to that group again, each once.
 *
 * <pre>
 *   dead-letter topic --RedriveLoop--&gt; DeadLetter --OriginalRecords--&gt; the record as it was
 *   one transaction: which letters are handled (RunProgress), and a RedriveStep for each source partition
 *   TargetedSender --RedriveStep--&gt; the partition's leader, which makes the records available again
 * </pre>
 *
 * <p>Anybody with the right to write to the dead-letter topic can put letters into it, so what their headers say is
 * checked, and never completed by a guess.
 */
@NullMarked
package io.tidemark.common.admin.redrive;

import org.jspecify.annotations.NullMarked;
