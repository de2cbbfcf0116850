/** Fetches OAuth 2 tokens with client credentials, and renews them. */
package io.effectivelyonce.delivery.oauth;
