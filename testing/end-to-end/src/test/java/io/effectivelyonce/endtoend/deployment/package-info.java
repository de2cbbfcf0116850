/** Tests what users deploy: the archive, the scripts, the dashboard, and the files for Docker Compose and Strimzi. */
package io.effectivelyonce.endtoend.deployment;
