/**
 * The ports on a real machine, and what a process can find out about that machine: its memory, files and page cache.
 * Nothing outside this package reads the wall clock, draws a random number or opens a file; {@code TidyTest} and
 * {@code ArchitectureTest} list the exceptions.
 */
@NullMarked
package io.tidemark.common.system;

import org.jspecify.annotations.NullMarked;
