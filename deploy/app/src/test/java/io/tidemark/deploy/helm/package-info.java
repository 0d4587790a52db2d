/** Tests of the Helm chart that need no Kubernetes. */
@NullMarked
package io.tidemark.deploy.helm;

import org.jspecify.annotations.NullMarked;
