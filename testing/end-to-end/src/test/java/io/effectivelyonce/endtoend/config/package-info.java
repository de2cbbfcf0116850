/** Tests the sample configurations, and how a worker refuses invalid ones. */
package io.effectivelyonce.endtoend.config;
