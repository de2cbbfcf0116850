/** Tests the CLI and the plugins with the grants and logins that the manual names. */
package io.effectivelyonce.cli.security;
