/** What every server needs: its programs, folders and ports, and a process that never outlives the run. */
package io.effectivelyonce.localstack.server;
