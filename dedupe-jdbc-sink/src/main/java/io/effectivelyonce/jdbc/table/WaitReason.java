package io.effectivelyonce.jdbc.table;

/** Why a change waits for that of another row, and whether that is for a unique value. */
public record WaitReason(String text, boolean uniqueValue) {}
