/**
 * Gives nodes the hardware of small cloud machines, for benchmarks and fault runs. A {@code CloudProfile} has the
 * limits, {@code CloudMachines} applies them to network namespaces and loop devices, and {@code ProfileCheck} measures
 * whether they hold. Limits apply only to devices and groups that were created here.
 */
@NullMarked
package io.tidemark.testing.cluster.cloud;

import org.jspecify.annotations.NullMarked;
