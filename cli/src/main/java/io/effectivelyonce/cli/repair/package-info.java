/** The steps by which commands write, dismiss and repeat events. */
package io.effectivelyonce.cli.repair;
