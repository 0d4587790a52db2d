/** Tests in a virtual machine with Debian's kernel, systemd, cgroups v2 and XFS. */
@NullMarked
package io.tidemark.testing.system.linux;

import org.jspecify.annotations.NullMarked;
