/** Tests the adoption of Kafka's files on simulated disks. */
@NullMarked
package io.tidemark.deploy.adopt;

import org.jspecify.annotations.NullMarked;
