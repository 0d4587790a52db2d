/** Tests the Helm chart on the Kubernetes cluster of {@code testing/kubernetes}. */
@NullMarked
package io.tidemark.testing.system.kubernetes;

import org.jspecify.annotations.NullMarked;
