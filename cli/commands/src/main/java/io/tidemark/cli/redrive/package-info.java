/**
 * {@code tidemark groups redrive}: sends the dead letters of a share group (KIP-1191) back to the topics they came from,
 * each once.
 *
 * <pre>
 *   dead-letter topic --{@link io.tidemark.cli.redrive.RedriveLoop}--> {@link io.tidemark.cli.redrive.DeadLetter}
 *                                |                          |
 *                                |          {@link io.tidemark.cli.redrive.OriginalRecords}: the record as it was
 *                                v
 *        one transaction: the records, and which letters are handled ({@link io.tidemark.cli.redrive.RunProgress})
 * </pre>
 *
 * <p>Anybody with the right to write to the dead-letter topic can put letters into it, so what their headers say is
 * checked, and never completed by a guess. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.redrive;

import org.jspecify.annotations.NullMarked;
