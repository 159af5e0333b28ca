
+{"_type":"https://in-toto.io/Statement/v1"}ÿÿÿÿÿÿÿÿÿÿÿÿÿÿÿÿ