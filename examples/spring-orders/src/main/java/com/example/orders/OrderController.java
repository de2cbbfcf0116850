package com.example.orders;

import jakarta.persistence.EntityNotFoundException;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Digits;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.Size;
import java.math.BigDecimal;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/orders")
class OrderController {
    private final OrderService orders;

    record NewOrder(@NotBlank @Email String customer) {}

    record NewLine(
            @NotBlank @Size(max = 200) String product,
            @Positive @Max(1000) int quantity,

            @NotNull @Positive @Digits(integer = 6, fraction = 2)
            BigDecimal price) {}

    record NewPayment(
            @NotNull @Positive @Digits(integer = 12, fraction = 2)
            BigDecimal amount) {}

    OrderController(OrderService orders) {
        this.orders = orders;
    }

    @PostMapping
    OrderView create(@Valid @RequestBody NewOrder order) {
        return orders.create(order.customer());
    }

    @PostMapping("/{id}/lines")
    OrderView addLine(@PathVariable UUID id, @Valid @RequestBody NewLine line) {
        return orders.addLine(id, line.product(), line.quantity(), line.price());
    }

    @PostMapping("/{id}/payments")
    OrderView pay(@PathVariable UUID id, @Valid @RequestBody NewPayment payment) {
        return orders.pay(id, payment.amount());
    }

    @ExceptionHandler(EntityNotFoundException.class)
    ProblemDetail notFound() {
        return ProblemDetail.forStatusAndDetail(HttpStatus.NOT_FOUND, "There is no such order.");
    }

    @ExceptionHandler
    ProblemDetail conflict(OrderConflictException conflict) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, conflict.getMessage());
    }
}
