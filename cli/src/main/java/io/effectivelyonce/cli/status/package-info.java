/** Why a connector moves or doesn't. */
package io.effectivelyonce.cli.status;
