package com.example.shop;

import jakarta.persistence.EntityManager;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.mail.MailSendException;
import org.springframework.mail.MailSender;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Confirms each event by mail. It notes the ids but never looks them up, so only its offsets prevent a second mail. The
 * mails of every fifth order fail once, so that the retry topics are in use.
 */
@Component
class MailListener {
    private final MailSender sender;
    private final EntityManager entities;
    private final Set<UUID> attempted = ConcurrentHashMap.newKeySet();

    MailListener(MailSender sender, EntityManager entities) {
        this.entities = entities;
        this.sender = sender;
    }

    @RetryableTopic(attempts = "4")
    @KafkaListener(
            id = "notification",
            groupId = "notification",
            topics = {"orders", "payments"},
            autoStartup = "${listeners.enabled}")
    @Transactional
    public void confirm(OrderEvent order) {
        if (order.orderId().matches(".*[05]") && attempted.add(order.eventId())) {
            throw new MailSendException("The first attempt for " + order.orderId() + " fails on purpose");
        }
        SimpleMailMessage mail = new SimpleMailMessage();
        mail.setFrom("shop@example.com");
        mail.setTo(order.email());
        mail.setSubject("Your order " + order.orderId() + " is " + order.status());
        mail.setText("Thank you.");
        sender.send(mail);
        entities.merge(new SentMail(order.eventId()));
    }
}
