/** Tests the image's conventions in a folder that stands for the container's file system. */
@NullMarked
package io.tidemark.deploy.container;

import org.jspecify.annotations.NullMarked;
