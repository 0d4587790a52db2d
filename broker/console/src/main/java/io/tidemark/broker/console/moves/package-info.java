/**
 * The pages of reassignments and of the balance. The controllers carry out all moves, so none depends on a browser or on
 * this node.
 */
@NullMarked
package io.tidemark.broker.console.moves;

import org.jspecify.annotations.NullMarked;
