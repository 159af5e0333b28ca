import { defineConfig } from '@hey-api/openapi-ts';

export default defineConfig({
  input: './orders.yaml',
  output: 'generated',
  plugins: [
    {
      name: 'zod',
      '~resolvers': {
        string({ $, schema, symbols }) {
          if (schema.format === 'date-time') return $(symbols.z).attr('date').call();
          if (schema.format === 'byte') return $(symbols.z).attr('base64').call();
        },
        number({ $, nodes, schema, symbols, utils }) {
          // The default, z.coerce.bigint(), would accept a string or a boolean.
          if (utils.shouldCoerceToBigInt(schema.format)) nodes.base = () => $(symbols.z).attr('bigint').call();
          return undefined;
        },
      },
    },
  ],
});
