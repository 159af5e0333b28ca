# The contract from which each SDK's recipe generates its types.
openapi: 3.1.0
info: {title: Orders, version: '1'}
paths:
  /charge:
    post:
      summary: Charge a customer for an order
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Charge'}}}
      responses:
        '200':
          description: The payment
          content: {application/json: {schema: {$ref: '#/components/schemas/Payment'}}}
components:
  schemas:
    Currency:
      type: string
      enum: [eur, usd]
    Charge:
      type: object
      required: [order_id, amount, currency, placed_at, hold_for, signature]
      properties:
        order_id: {type: string, pattern: '^o-[0-9]+$', examples: [o-1042]}
        amount: {type: string, format: decimal}
        currency: {$ref: '#/components/schemas/Currency'}
        placed_at: {type: string, format: date-time}
        hold_for: {type: string, format: duration}
        signature: {type: string, format: byte}
        note: {type: string}
    Payment:
      type: object
      required: [amount, currency, expires_at, held_for, receipt]
      properties:
        amount: {type: string, format: decimal}
        currency: {$ref: '#/components/schemas/Currency'}
        expires_at: {type: string, format: date-time}
        held_for: {type: string, format: duration}
        receipt: {type: string, format: byte}
        note: {type: string}
