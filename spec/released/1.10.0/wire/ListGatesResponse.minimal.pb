

 3c5a0e7b9d214f68a1b2c3d4e5f60718(1f0c9a7e5b3d2c4a6e8f0a1b2c3d4e5f607182938B µºØÀ©Ó:J µºØÀ©Ó:PZsummary â˜ƒ`ÿÿÿÿhÿÿÿÿpÿÿÿÿxÿÿÿÿ