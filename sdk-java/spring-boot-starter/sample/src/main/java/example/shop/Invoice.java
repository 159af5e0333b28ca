package example.shop;

import java.util.UUID;

/** The payload of an invoice job. */
record Invoice(UUID orderId, long cents) {}
