package com.example.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;

/** The id of an event whose mail the listener has sent. */
@Entity
@Table(name = "sent_mails")
class SentMail {
    @Id
    UUID eventId;

    protected SentMail() {}

    SentMail(UUID eventId) {
        this.eventId = eventId;
    }
}
