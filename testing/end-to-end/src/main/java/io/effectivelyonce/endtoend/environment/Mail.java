package io.effectivelyonce.endtoend.environment;

/** An e-mail that a provider has accepted. */
public record Mail(String to, String subject, String text, String html) {}
